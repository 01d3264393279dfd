package dev.paxoskv.node.platform.tls;

import dev.paxoskv.client.internal.tls.CertificateChains;
import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.CurrentKeyManager;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.Revocations;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.platform.tls.CertificateSource.PemFiles;
import dev.paxoskv.node.platform.tls.NodeCertificate.Defect;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A node's certificate and key, the CA certificates that it trusts, and their revocation lists. Reloads the files when they
 * change: new connections use the new certificates, and existing connections continue. Thread-safe.
 *
 * <p>At the start, a defect of the certificate is only a warning, because the node has no other one. A reload adopts no new
 * defect: open connections outlive a certificate, so an unusable one would cost the quorum only days after it was loaded.
 */
public final class TlsIdentity implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(TlsIdentity.class);

    /** A self-signed certificate is replaced this long before it expires. */
    private static final Duration RENEWAL = Duration.ofDays(1);

    private final TlsOptions options;
    private final CurrentKeyManager keys;
    private final CurrentTrustManager members;
    private final CurrentTrustManager clients;
    private final PeriodicTasks timer = new PeriodicTasks("tls-reload");
    private volatile Revocations revocations = Revocations.NONE;
    private Set<String> lastProblems = Set.of();
    private List<String> lastWarnings = List.of();

    /**
     * Reads the files.
     *
     * @throws TlsException if a file cannot be read, the key is not that of the certificate, or no trusted CA has signed a
     *     revocation list
     */
    public TlsIdentity(TlsOptions options) throws TlsException {
        this.options = options;
        keys = new CurrentKeyManager(NodeCertificate.read(options));
        members = trusting(options.authorities());
        Path clientAuthorities = options.clientAuthorities();
        clients = clientAuthorities == null ? members : trusting(clientAuthorities);
        revocations = readRevocations();
    }

    private CurrentTrustManager trusting(@Nullable Path authorities) throws TlsException {
        return new CurrentTrustManager(
                authorities == null ? List.of() : Pem.certificates(authorities), () -> revocations, options.policy());
    }

    /** Presents the current certificate. */
    public X509ExtendedKeyManager keyManager() {
        return keys;
    }

    /** Verifies members with the current CA certificates and revocation lists. */
    public X509ExtendedTrustManager trustManager() {
        return members;
    }

    /** Verifies clients with the current CA certificates and revocation lists. */
    public X509ExtendedTrustManager clientTrustManager() {
        return clients;
    }

    /** Returns the node's certificate. */
    public X509Certificate certificate() {
        return keys.credentials().certificate();
    }

    List<X509Certificate> memberAuthorities() {
        return members.authorities();
    }

    List<X509Certificate> clientAuthorities() {
        return clients.authorities();
    }

    /** Returns why this node cannot connect to other members; empty if the usages of its certificate permit that. */
    public Optional<String> missingClientUsage() {
        return NodeCertificate.missingClientUsage(certificate(), options);
    }

    /** Reports each file of certificates that has a truncated block, which is ignored. */
    public void findTruncatedFiles(Consumer<String> problems) throws TlsException {
        if (options.certificate() instanceof PemFiles files) {
            Pem.certificates(files.certificate(), problems);
        }
        Path authorities = options.authorities();
        if (authorities != null) {
            Pem.certificates(authorities, problems);
        }
        Path clientAuthorities = options.clientAuthorities();
        if (clientAuthorities != null) {
            Pem.certificates(clientAuthorities, problems);
        }
    }

    public TlsOptions options() {
        return options;
    }

    boolean isRevoked(List<X509Certificate> chain) {
        return revocations.includeAny(chain);
    }

    /** The earliest end in the chain of the node's certificate, including a CA that the node trusts. */
    Instant expiry() {
        List<X509Certificate> trusted = Stream.concat(members.authorities().stream(), clients.authorities().stream())
                .distinct()
                .toList();
        return CertificateChains.firstToExpire(keys.credentials().chain(), trusted)
                .getNotAfter()
                .toInstant();
    }

    Optional<Instant> revocationsExpiry() {
        return revocations.expiry();
    }

    /** Checks the files for changes in the background until this is closed. */
    public synchronized void follow() {
        logNewWarnings();
        warnIfDistrusted();
        timer.every("TLS reload", options.reloadInterval(), this::reload);
    }

    private interface Reload {
        void run() throws TlsException;
    }

    /**
     * Reloads the files. If one cannot be used, for example because it is being written, keeps the previous one. The node's
     * certificate, its key and the members' CA change only together, but a problem with them does not delay a revocation.
     */
    public synchronized void reload() {
        Set<String> problems = new HashSet<>();
        for (Reload part : List.<Reload>of(this::reloadMember, this::reloadClients, this::reloadRevocations)) {
            try {
                part.run();
            } catch (TlsException unusable) {
                String problem = String.valueOf(unusable.getMessage());
                if (problems.add(problem) && !lastProblems.contains(problem)) {
                    LOG.errorf("cannot reload the TLS files: %s; the previous files stay in use", problem);
                }
            }
        }
        lastProblems = problems;
        logNewWarnings();
    }

    private void logNewWarnings() {
        List<String> warnings = warnings();
        warnings.stream().filter(warning -> !lastWarnings.contains(warning)).forEach(LOG::warn);
        lastWarnings = warnings;
    }

    /** Returns what is wrong now with the certificate and the revocation lists in use. */
    List<String> warnings() {
        return Stream.concat(defects(keys.credentials()).values().stream(), expired(revocations.lists().stream()))
                .toList();
    }

    private Map<Defect, String> defects(Credentials credentials) {
        return NodeCertificate.defects(credentials, options, revocations);
    }

    private Stream<String> expired(Stream<X509CRL> lists) {
        Path file = options.revocationLists();
        return file == null
                ? Stream.empty()
                : lists.flatMap(list -> Revocations.expired(list, file, Instant.now()).stream());
    }

    private void reloadMember() throws TlsException {
        if (options.certificate() instanceof PemFiles files) {
            reloadFiles(files);
        } else if (Instant.now()
                .plus(RENEWAL)
                .isAfter(certificate().getNotAfter().toInstant())) {
            keys.present(NodeCertificate.read(options));
        }
    }

    private void reloadFiles(PemFiles files) throws TlsException {
        Path trusted = options.authorities();
        Credentials credentials = Credentials.readPair(files.certificate(), files.key(), keys.credentials());
        List<X509Certificate> authorities = trusted == null ? List.of() : Pem.reload(trusted, members.authorities());
        boolean isRenewed = !credentials.equals(keys.credentials());
        if (isRenewed) {
            if (!Pem.reload(files.certificate(), keys.credentials().chain()).equals(credentials.chain())) {
                throw new TlsException(options.certificate() + " changed while it was read");
            }
            requireNoNewDefect(credentials);
            requireNoLossOfTrust(credentials, authorities);
        }
        boolean hasOtherAuthorities = trusted != null && trust(members, authorities, trusted);
        if (isRenewed) {
            keys.present(credentials);
            LOG.infof("loaded a new certificate from %s, valid until %s", options.certificate(), expiry());
        }
        if (isRenewed || hasOtherAuthorities) {
            warnIfDistrusted();
        }
    }

    /** A defect that the current certificate has too must not prevent its renewal. */
    private void requireNoNewDefect(Credentials next) throws TlsException {
        Set<Defect> current = defects(keys.credentials()).keySet();
        for (Map.Entry<Defect, String> defect : defects(next).entrySet()) {
            if (!current.contains(defect.getKey())) {
                throw new TlsException(defect.getValue());
            }
        }
    }

    /**
     * Members usually share one CA file, so they would reject a certificate that this node rejects. This does not hold if
     * the file lists only the issuers of the other members, which shows in that it rejects the current certificate too.
     */
    private void requireNoLossOfTrust(Credentials next, List<X509Certificate> authorities) throws TlsException {
        Optional<String> distrust = distrust(next, authorities);
        if (distrust.isPresent()
                && distrust(keys.credentials(), members.authorities()).isEmpty()) {
            throw new TlsException(distrust.get());
        }
    }

    /** Most defects also fail the verification, whose advice to add a CA would then be wrong. */
    private void warnIfDistrusted() {
        if (defects(keys.credentials()).isEmpty()) {
            distrust(keys.credentials(), members.authorities()).ifPresent(LOG::warn);
        }
    }

    /** Returns why members with the settings of this node would reject its certificate; empty if they would not. */
    public Optional<String> rejectionByMembers() {
        return defects(keys.credentials()).values().stream()
                .findFirst()
                .or(() -> distrust(keys.credentials(), members.authorities()));
    }

    private Optional<String> distrust(Credentials credentials, List<X509Certificate> authorities) {
        if (authorities.isEmpty()) {
            return Optional.empty();
        }
        try {
            CurrentTrustManager member = new CurrentTrustManager(authorities, () -> Revocations.NONE, options.policy());
            X509Certificate[] chain = credentials.chain().toArray(X509Certificate[]::new);
            if (options.outgoing().isPresent()) {
                member.checkServerTrusted(chain, "UNKNOWN");
            } else {
                member.checkClientTrusted(chain, "UNKNOWN");
            }
            return Optional.empty();
        } catch (CertificateException rejected) {
            Throwable cause = rejected.getCause() == null ? rejected : rejected.getCause();
            return Optional.of("members with the CA certificates in " + options.authorities()
                    + " reject the certificate in " + options.certificate() + " (" + cause.getMessage()
                    + "): add its CA, or its intermediate CA certificates");
        }
    }

    private void reloadClients() throws TlsException {
        Path file = options.clientAuthorities();
        if (file != null) {
            trust(clients, Pem.reload(file, clients.authorities()), file);
        }
    }

    /** Returns whether the certificates have changed. */
    private static boolean trust(CurrentTrustManager manager, List<X509Certificate> authorities, Path file) {
        if (authorities.equals(manager.authorities())) {
            return false;
        }
        manager.trust(authorities);
        LOG.infof("loaded %d trusted certificates from %s", authorities.size(), file);
        return true;
    }

    private void reloadRevocations() throws TlsException {
        Revocations next = readRevocations();
        if (!next.equals(revocations)) {
            // an expired list that is in use already must not delay the new list of another CA
            Optional<String> outdated = expired(next.lists().stream()
                            .filter(list -> !revocations.lists().contains(list)))
                    .findFirst();
            if (outdated.isPresent()) {
                throw new TlsException(outdated.get());
            }
            revocations = next;
            LOG.infof("loaded %d revocation lists from %s", next.lists().size(), options.revocationLists());
        }
    }

    private Revocations readRevocations() throws TlsException {
        Path file = options.revocationLists();
        if (file == null) {
            return Revocations.NONE;
        }
        List<X509Certificate> chain = keys.credentials().chain();
        List<X509Certificate> issuers = Stream.of(
                        members.authorities(), clients.authorities(), chain.subList(1, chain.size()))
                .flatMap(List::stream)
                .toList();
        return Revocations.read(file, issuers);
    }

    @Override
    public void close() {
        timer.close();
    }
}
