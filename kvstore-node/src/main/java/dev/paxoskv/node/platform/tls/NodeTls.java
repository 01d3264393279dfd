package dev.paxoskv.node.platform.tls;

import com.google.common.collect.MapMaker;
import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.platform.network.PortProtocols;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.ServerInterceptor;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** TLS for the ports of a node, and for its connections to other nodes. Thread-safe. */
public final class NodeTls implements AutoCloseable {

    /** Plain text everywhere. */
    public static final NodeTls OFF = new NodeTls(null, false);

    /**
     * The time in seconds during which a client can resume a session without a new verification. It is short, because
     * certificates expire and CA certificates can be removed. Connections between nodes are long-lived, so they lose
     * nothing. Java does not enforce it for session tickets, so clients with a certificate get none.
     */
    public static final int SESSION_SECONDS = 1;

    /** For clients; null for plain text. */
    private final @Nullable TlsIdentity identity;

    /** For peers; null for plain text. */
    private final @Nullable TlsIdentity peers;

    /** For the connections that this node opens to peers; usually the same. */
    private final @Nullable TlsIdentity caller;

    private final @Nullable SslContext outgoing;
    private final boolean optional;
    private final boolean protectsAdministration;
    private final PlaintextPeers plaintextPeers = new PlaintextPeers();

    /** Not a value of the session: Java would send a ticket for that value, and share it with each resumed session. */
    private final Map<SSLSession, Presented> clients = new MapMaker().weakKeys().makeMap();

    /**
     * Returns TLS with this identity.
     *
     * @param optional whether to accept plain text too, and to use it with nodes that support nothing else
     */
    public NodeTls(@Nullable TlsIdentity identity, boolean optional) {
        this(identity, optional, false);
    }

    /**
     * Returns TLS with this identity.
     *
     * @param optional whether to accept plain text too, and to use it with nodes that support nothing else
     * @param protectsAdministration whether administration needs the certificate of the user root even without users
     */
    public NodeTls(@Nullable TlsIdentity identity, boolean optional, boolean protectsAdministration) {
        this(identity, identity, identity, optional, protectsAdministration);
    }

    private NodeTls(
            @Nullable TlsIdentity identity,
            @Nullable TlsIdentity peers,
            @Nullable TlsIdentity caller,
            boolean optional,
            boolean protectsAdministration) {
        this.identity = identity;
        this.peers = peers;
        this.caller = caller;
        this.optional = optional;
        this.protectsAdministration = protectsAdministration;
        outgoing =
                caller == null ? null : forPeers(SslContextBuilder.forClient().keyManager(caller.keyManager()), caller);
    }

    /**
     * Returns TLS as configured; reloads changed files until it is closed.
     *
     * @param clients empty for plain text
     * @param peers empty for plain text
     * @throws TlsException if a file cannot be used
     */
    public static NodeTls of(Optional<TlsOptions> clients, Optional<TlsOptions> peers) throws TlsException {
        TlsIdentity forClients = identityOf(clients);
        TlsIdentity forPeers = peers.equals(clients) ? forClients : identityOf(peers);
        Optional<TlsOptions> outgoing = peers.flatMap(TlsOptions::outgoing);
        NodeTls tls = new NodeTls(
                forClients,
                forPeers,
                outgoing.isEmpty() ? forPeers : identityOf(outgoing),
                clients.or(() -> peers)
                        .filter(side -> side.mode() == TlsOptions.Mode.OPTIONAL)
                        .isPresent(),
                clients.filter(TlsOptions::protectsAdministration).isPresent());
        tls.identities().forEach(TlsIdentity::follow);
        return tls;
    }

    private static @Nullable TlsIdentity identityOf(Optional<TlsOptions> options) throws TlsException {
        return options.isEmpty() ? null : new TlsIdentity(options.get());
    }

    private Stream<TlsIdentity> identities() {
        return Stream.of(identity, peers, caller).flatMap(Stream::ofNullable).distinct();
    }

    /** Whether administration needs the certificate of the user root even while authentication is disabled. */
    public boolean protectsAdministration() {
        return protectsAdministration;
    }

    /** Whether a client can log in with a certificate. */
    public boolean identifiesUsers() {
        return identity != null
                && identity.options().verifiesClients()
                && identity.options().policy().identifiesUsers();
    }

    /** Whether the node has a certificate that is valid for a host. */
    public boolean isCertifiedFor(String host) {
        return identity != null && CertificateHosts.include(identity.certificate(), host);
    }

    /** Returns the identity for an HTTPS port; empty if it accepts plain HTTP. */
    public Optional<TlsIdentity> https() {
        return optional ? Optional.empty() : Optional.ofNullable(identity);
    }

    /** Returns the decryption for an HTTP port that accepts HTTPS too; empty if it does not. */
    public Optional<SslContext> optionalHttps(ApplicationProtocolConfig choices) {
        return optional && identity != null ? Optional.of(forClients(identity, choices)) : Optional.empty();
    }

    /** Returns the URL scheme for clients, which should be the same for all members. */
    public String scheme() {
        return https().isPresent() ? "https" : "http";
    }

    /** Returns the URL scheme for peers. */
    public String peerScheme() {
        return peers == null || optional ? "http" : "https";
    }

    /** Secures the server for peers before it is built. Peers need certificates. */
    public NettyServerBuilder secure(NettyServerBuilder server) {
        if (peers == null) {
            return server;
        }
        SslContext context =
                forPeers(SslContextBuilder.forServer(peers.keyManager()).clientAuth(ClientAuth.REQUIRE), peers);
        if (!isSelfSigned(peers)) {
            server.addTransportFilter(new MemberVerification(peers.trustManager()))
                    .intercept(new CallGuard(MemberVerification::rejectionOf));
        }
        return optional
                ? PortProtocols.grpc(context).orPlaintext(PortProtocols.grpc()).serve(server)
                : server.sslContext(context);
    }

    /** Whether the certificate of a connected member has expired by this time, or is revoked. */
    public boolean hasLapsed(SSLSession member, Instant now) {
        if (peers != null && isSelfSigned(peers)) {
            return false;
        }
        try {
            List<X509Certificate> chain = Stream.of(member.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
            return now.isAfter(chain.getFirst().getNotAfter().toInstant()) || (peers != null && peers.isRevoked(chain));
        } catch (SSLPeerUnverifiedException none) {
            return true;
        }
    }

    /**
     * Secures the gRPC server for clients. The handshake needs no client certificate: see {@link #clientGuard}.
     *
     * @param choices the protocols that TLS clients can choose
     * @param plaintext what the port speaks inside TLS, or without it
     */
    public PortProtocols secure(PortProtocols plaintext, ApplicationProtocolConfig choices) {
        if (identity == null) {
            return plaintext;
        }
        PortProtocols tls = plaintext.inside(forClients(identity, choices));
        return optional ? tls.orPlaintext(plaintext) : tls;
    }

    /** Returns the certificate of a client, if it is valid now and identifies a user; else null. */
    public @Nullable X509Certificate clientOf(SSLSession session) {
        Presented client = identity == null || !identity.options().policy().identifiesUsers()
                ? Presented.NOTHING
                : Presented.in(session, identity.clientTrustManager());
        return client.isValid() ? client.chain().getFirst() : null;
    }

    /**
     * Returns why a client's request is rejected: its certificate is revoked, or it lacks a required one. This is decided
     * for each request and not in the handshake, so that probes work, and a revocation reaches open connections.
     *
     * @param session of the connection; null for plain text
     * @return empty if the request may proceed
     */
    public Optional<String> rejectionOf(@Nullable SSLSession session) {
        boolean isRequired = identity != null && identity.options().requiresClientCertificate();
        if (identity == null || !(isRequired || identity.options().revocationLists() != null)) {
            return Optional.empty();
        }
        if (session == null && identity.options().policy().hasPlainListener()) {
            return Optional.empty();
        }
        Presented client = session == null ? Presented.NOTHING : client(session, identity);
        if (identity.isRevoked(client.chain())) {
            return Optional.of("the client certificate is revoked; connect with a new one");
        }
        return isRequired && !client.isValid()
                ? Optional.of("this node requires a valid client certificate; connect with --cert and --key")
                : Optional.empty();
    }

    /** Returns the certificate of a client's connection, to check it while that is open; null if there is none. */
    public @Nullable ClientCertificate certificateOf(SSLSession session) {
        return identity == null ? null : ClientCertificate.in(session, identity);
    }

    private Presented client(SSLSession session, TlsIdentity identity) {
        return clients.computeIfAbsent(session, _ -> Presented.in(session, identity.clientTrustManager()));
    }

    /** Applies {@link #rejectionOf} to the calls of a gRPC service for clients. */
    public ServerInterceptor clientGuard() {
        return new CallGuard(connection -> rejectionOf(connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION)));
    }

    /** Returns when the first of the node's current certificates, or of their CAs, expires; empty without TLS. */
    public Optional<Instant> certificateExpiry() {
        return identities().map(TlsIdentity::expiry).min(Comparator.naturalOrder());
    }

    /** What a node loads a certificate for. */
    public enum Use {
        /** It presents this one to clients, and to members unless it has another one for them. */
        NODE,
        PEER,
        /** It trusts this CA for members, and for clients unless it has other CAs for them. */
        CA,
        CLIENT_CA
    }

    /** Returns the certificates that are in use now. */
    public Map<Use, List<X509Certificate>> loaded() {
        Map<Use, List<X509Certificate>> all = new EnumMap<>(Use.class);
        List<X509Certificate> own = identity == null ? List.of() : List.of(identity.certificate());
        List<X509Certificate> trusted = peers == null ? List.of() : peers.memberAuthorities();
        all.put(Use.NODE, own);
        all.put(
                Use.PEER,
                identities()
                        .map(TlsIdentity::certificate)
                        .filter(each -> !own.contains(each))
                        .distinct()
                        .toList());
        all.put(Use.CA, trusted);
        if (identity != null && !identity.clientAuthorities().equals(trusted)) {
            all.put(Use.CLIENT_CA, identity.clientAuthorities());
        }
        return all;
    }

    /** Whether the node has a file with revocation lists. */
    public boolean hasRevocationLists() {
        return identities().anyMatch(side -> side.options().revocationLists() != null);
    }

    /** Returns when the first of the current revocation lists expires; empty if none does. */
    public Optional<Instant> revocationsExpiry() {
        return identities().flatMap(side -> side.revocationsExpiry().stream()).min(Comparator.naturalOrder());
    }

    private static SslContext forClients(TlsIdentity identity, ApplicationProtocolConfig protocols) {
        return build(
                SslContextBuilder.forServer(identity.keyManager())
                        .trustManager(identity.clientTrustManager())
                        .clientAuth(identity.options().verifiesClients() ? ClientAuth.OPTIONAL : ClientAuth.NONE)
                        .applicationProtocolConfig(protocols),
                identity.options().policy());
    }

    private static SslContext forPeers(SslContextBuilder context, TlsIdentity peers) {
        if (isSelfSigned(peers)) {
            context.trustManager(InsecureTrustManagerFactory.INSTANCE);
        } else {
            context.trustManager(peers.trustManager());
        }
        return build(
                GrpcSslContexts.configure(context, SslProvider.JDK),
                peers.options().policy());
    }

    private static boolean isSelfSigned(TlsIdentity side) {
        return side.options().certificate() instanceof CertificateSource.SelfSigned;
    }

    /**
     * Creates a channel to another node, whose certificate must be valid for the host of the address.
     *
     * @param address host:port of the node
     */
    public ManagedChannel connect(NettyChannelBuilder channel, String address) {
        boolean plaintext = outgoing == null || (optional && plaintextPeers.contains(address));
        ManagedChannel built = (plaintext ? channel.usePlaintext() : channel.sslContext(outgoing)).build();
        return optional ? plaintextPeers.watch(built, address, plaintext) : built;
    }

    /** Stops watching the files. */
    @Override
    public void close() {
        identities().forEach(TlsIdentity::close);
    }

    private static SslContext build(SslContextBuilder context, TlsPolicy policy) {
        if (!policy.cipherSuites().isEmpty()) {
            context.ciphers(policy.cipherSuites());
        }
        try {
            return context.protocols(policy.protocols())
                    .sessionTimeout(SESSION_SECONDS)
                    .build();
        } catch (SSLException unsupported) {
            throw new IllegalStateException("this Java does not support TLS with HTTP/2", unsupported);
        }
    }
}
