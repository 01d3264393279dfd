package dev.paxoskv.node.server.config;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.platform.tls.CertificateSource;
import dev.paxoskv.node.platform.tls.CertificateSource.PemFiles;
import dev.paxoskv.node.platform.tls.CertificateSource.SelfSigned;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import dev.paxoskv.node.platform.tls.TlsOptions;
import dev.paxoskv.node.platform.tls.TlsOptions.Mode;
import dev.paxoskv.node.platform.tls.TlsPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Validates the TLS settings together with the files that they name. */
final class TlsSettings {
    private final NodeSettings.Tls tls;
    private final NodeSettings.PeerTls peer;
    private final Topology.Addresses self;
    private final Consumer<String> warnings;
    private final List<String> protocols;
    private final List<String> cipherSuites;
    private final boolean hasPlainListener;

    /** The options of both sides of a node, each empty for plain text. They are equal if one certificate serves both. */
    record Sides(Optional<TlsOptions> clients, Optional<TlsOptions> peers) {

        /** Whether any program can pass for a member, although peers use TLS. */
        boolean haveUnverifiedPeers() {
            return peers.filter(side -> side.authorities() == null).isPresent();
        }
    }

    private TlsSettings(NodeSettings settings, Topology.Addresses self, Consumer<String> warnings) {
        tls = settings.tls();
        peer = settings.peerTls();
        this.self = self;
        this.warnings = warnings;
        protocols = TlsVersions.protocols(tls);
        cipherSuites = TlsVersions.cipherSuites(tls, warnings);
        hasPlainListener = Stream.of(settings.listenClientUrls(), settings.listenClientHttpUrls())
                .flatMap(urls -> urls.orElse(List.of()).stream())
                .anyMatch(url -> url.strip().matches("(http|unix)://.*"));
    }

    /**
     * Creates the options from the settings.
     *
     * @param self the addresses of this node, which its certificate should be valid for
     * @throws ConfigException if a setting is missing or a file cannot be used
     */
    static Sides read(NodeSettings settings, Topology.Addresses self, Consumer<String> warnings) {
        Sides sides = new TlsSettings(settings, self, warnings).sides();
        Stream.concat(sides.clients().stream(), sides.peers().stream())
                .distinct()
                .forEach(TlsSettings::check);
        return sides;
    }

    private Sides sides() {
        boolean hasClientSide = tls.selfSigned() || isAnySet(tls.certFile(), tls.keyFile()) || verifiesClients();
        boolean hasPeerSide = peer.selfSigned() || hasPeerFiles();
        if (hasPeerSide && !peer.enabled()) {
            throw new ConfigException("paxoskv.peer-tls.enabled is false; remove the other settings of peer-tls");
        }
        if (!hasClientSide && !hasPeerSide && namedMode().isEmpty()) {
            throw new ConfigException(
                    invalidMode() + "; remove it, because a node without certificates does not use TLS");
        }
        boolean isShared = peer.enabled() && !hasPeerSide;
        Optional<TlsOptions> clients = hasClientSide ? Optional.of(clients(isShared)) : Optional.empty();
        if (isShared) {
            return new Sides(clients, clients);
        }
        return new Sides(clients, hasPeerSide ? Optional.of(withClientCertificate(peers())) : Optional.empty());
    }

    private boolean verifiesClients() {
        return tls.clientCertAuth()
                || isAnySet(tls.caFile(), tls.clientCaFile(), tls.crlFile(), tls.allowedNames(), tls.allowedHosts());
    }

    private boolean hasPeerFiles() {
        return isAnySet(
                peer.certFile(),
                peer.keyFile(),
                peer.caFile(),
                peer.clientCertFile(),
                peer.clientKeyFile(),
                peer.crlFile(),
                peer.allowedNames(),
                peer.allowedHosts());
    }

    private static boolean isAnySet(Optional<?>... settings) {
        return Stream.of(settings).anyMatch(Optional::isPresent);
    }

    private TlsOptions clients(boolean isShared) {
        Mode mode = mode();
        if (tls.clientCertAuth() && mode == Mode.OPTIONAL) {
            throw new ConfigException("--client-cert-auth cannot be combined with --tls-mode optional, because clients"
                    + " without TLS have no certificate: enable TLS first");
        }
        if (tls.clientCertAuth() && hasPlainListener) {
            warnings.accept(
                    "clients of the URLs with http:// or unix:// need no certificate; use https:// to require one");
        }
        TlsPolicy policy = policy(tls.allowedNames(), tls.allowedHosts());
        if (policy.restrictsNames() && !tls.clientCertAuth()) {
            throw new ConfigException("paxoskv.tls.allowed-names and allowed-hosts need --client-cert-auth");
        }
        CertificateSource certificate = clientCertificate(isShared);
        Optional<Path> authorities = tls.clientCaFile();
        if (!isShared && verifiesClients()) {
            authorities = Optional.of(required(authorities.or(tls::caFile), "--tls-ca"));
        }
        boolean canIdentifyRoot = verifiesClients() && tls.certificateLogin();
        return new TlsOptions(
                certificate,
                isShared ? required(tls.caFile(), "--tls-ca") : null,
                mode,
                tls.protectAdministration().orElse(mode == Mode.REQUIRED && canIdentifyRoot),
                tls.reloadInterval(),
                isShared ? self.peer().host() : "",
                authorities.orElse(null),
                tls.crlFile().orElse(null),
                tls.clientCertAuth(),
                policy);
    }

    private CertificateSource clientCertificate(boolean isShared) {
        if (!tls.selfSigned()) {
            return new PemFiles(required(tls.certFile(), "--tls-cert"), required(tls.keyFile(), "--tls-key"));
        }
        if (isShared || isAnySet(tls.certFile(), tls.keyFile())) {
            throw new ConfigException("paxoskv.tls.self-signed replaces --tls-cert and --tls-key, and is only for"
                    + " clients: remove these options, and configure paxoskv.peer-tls");
        }
        return selfSigned(self.grpc());
    }

    private TlsOptions peers() {
        boolean isSelfSigned = peer.selfSigned();
        if (isSelfSigned && hasPeerFiles()) {
            throw new ConfigException("members cannot verify self-signed certificates: remove"
                    + " paxoskv.peer-tls.self-signed, or the other settings of peer-tls");
        }
        return new TlsOptions(
                isSelfSigned
                        ? selfSigned(self.peer())
                        : new PemFiles(
                                required(peer.certFile(), "--peer-tls-cert"),
                                required(peer.keyFile(), "--peer-tls-key")),
                isSelfSigned ? null : required(peer.caFile(), "--peer-tls-ca"),
                mode(),
                false,
                tls.reloadInterval(),
                self.peer().host(),
                null,
                peer.crlFile().orElse(null),
                false,
                policy(peer.allowedNames(), peer.allowedHosts()));
    }

    /** A defect of the second certificate is an error if the first one could replace it. */
    private TlsOptions withClientCertificate(TlsOptions single) {
        if (!isAnySet(peer.clientCertFile(), peer.clientKeyFile())
                || !(single.certificate() instanceof PemFiles files)) {
            return single;
        }
        TlsOptions both = single.with(files.withClient(
                peer.clientCertFile().orElse(files.certificate()),
                peer.clientKeyFile().orElse(files.key())));
        String failure = "cannot use the client certificate for peers: ";
        try (TlsIdentity client = new TlsIdentity(both.outgoing().orElseThrow())) {
            Optional<String> rejection = client.rejectionByMembers();
            if (rejection.isPresent() && !lacksClientUsage(single)) {
                throw new ConfigException(failure + rejection.get()
                        + ". Replace it, or remove paxoskv.peer-tls.client-cert-file and client-key-file to use "
                        + files);
            }
            return both;
        } catch (TlsException unusable) {
            throw new ConfigException(failure + unusable.getMessage());
        }
    }

    private static boolean lacksClientUsage(TlsOptions options) {
        try (TlsIdentity identity = new TlsIdentity(options)) {
            return identity.missingClientUsage().isPresent();
        } catch (TlsException unusable) {
            throw new ConfigException("cannot use TLS: " + unusable.getMessage());
        }
    }

    private SelfSigned selfSigned(Address address) {
        long days = tls.selfSignedValidity().toDays();
        if (days < 2) {
            throw new ConfigException("paxoskv.tls.self-signed-validity must be at least 2d");
        }
        String host = address.host().isEmpty() ? "localhost" : Hosts.bare(address.host());
        return new SelfSigned(List.of(host), (int) days);
    }

    private TlsPolicy policy(Optional<List<String>> names, Optional<List<String>> hosts) {
        return new TlsPolicy(
                protocols,
                cipherSuites,
                names.orElse(List.of()).stream().map(String::strip).toList(),
                hosts.orElse(List.of()).stream().map(String::strip).toList(),
                tls.certificateLogin(),
                hasPlainListener);
    }

    private static Path required(Optional<Path> file, String option) {
        return file.orElseThrow(() -> new ConfigException(
                "TLS needs a certificate, its private key and CA certificates: " + option + " is missing"));
    }

    private Mode mode() {
        return namedMode().orElseThrow(() -> new ConfigException(invalidMode()));
    }

    private String invalidMode() {
        return "invalid --tls-mode \"" + tls.mode() + "\": expected required or optional";
    }

    private Optional<Mode> namedMode() {
        return switch (tls.mode().strip().toLowerCase(Locale.ROOT)) {
            case "required" -> Optional.of(Mode.REQUIRED);
            case "optional" -> Optional.of(Mode.OPTIONAL);
            default -> Optional.empty();
        };
    }

    private static void check(TlsOptions options) {
        try (TlsIdentity identity = new TlsIdentity(options)) {
            identity.findTruncatedFiles(problem -> {
                throw new ConfigException("cannot use TLS: " + problem);
            });
        } catch (TlsException unusable) {
            throw new ConfigException("cannot use TLS: " + unusable.getMessage());
        }
    }
}
