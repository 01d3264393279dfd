package dev.paxoskv.node.config;

import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.tls.TlsIdentity;
import dev.paxoskv.node.tls.TlsOptions;
import dev.paxoskv.node.tls.TlsOptions.Mode;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** Validates the TLS settings together with the files that they name. */
final class TlsSettings {
    private TlsSettings() {}

    /**
     * Creates the options from the settings.
     *
     * @param self the addresses of this node, which its certificate must be valid for
     * @param isAlone whether no other nodes are configured, so that the certificate is only used by servers
     * @return empty if nothing is configured
     * @throws ConfigException if a setting is missing or a file cannot be used
     */
    static Optional<TlsOptions> options(
            NodeSettings.Tls settings, Topology.Addresses self, boolean isAlone, Flaws.Collector flaws) {
        Optional<Mode> named = mode(settings.mode());
        String invalidMode = "invalid --tls-mode \"" + settings.mode() + "\": expected required or optional";
        if (settings.certFile().isEmpty()
                && settings.keyFile().isEmpty()
                && settings.caFile().isEmpty()
                && settings.clientCaFile().isEmpty()
                && settings.crlFile().isEmpty()
                && !settings.clientCertAuth()) {
            if (named.isEmpty()) {
                flaws.add(invalidMode + "; remove it, because a node without certificates does not use TLS");
            }
            return Optional.empty();
        }
        Mode mode = named.orElseThrow(() -> new ConfigException(invalidMode));
        if (settings.clientCertAuth() && mode == Mode.OPTIONAL) {
            throw new ConfigException("--client-cert-auth cannot be combined with --tls-mode optional, because clients"
                    + " without TLS have no certificate: enable TLS first");
        }
        TlsOptions options = new TlsOptions(
                required(settings.certFile(), "--tls-cert"),
                required(settings.keyFile(), "--tls-key"),
                required(settings.caFile(), "--tls-ca"),
                mode,
                settings.protectAdministration().orElse(mode == Mode.REQUIRED),
                settings.reloadInterval(),
                self.peer().host(),
                settings.clientCaFile().orElse(null),
                settings.crlFile().orElse(null),
                settings.clientCertAuth());
        check(options, isAlone, flaws);
        return Optional.of(options);
    }

    private static Path required(Optional<Path> file, String option) {
        return file.orElseThrow(() -> new ConfigException(
                "TLS needs a certificate, its private key and CA certificates: " + option + " is missing"));
    }

    private static Optional<Mode> mode(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "required" -> Optional.of(Mode.REQUIRED);
            case "optional" -> Optional.of(Mode.OPTIONAL);
            default -> Optional.empty();
        };
    }

    private static void check(TlsOptions options, boolean isAlone, Flaws.Collector flaws) {
        try (TlsIdentity identity = new TlsIdentity(options)) {
            identity.findTruncatedFiles(flaws::add);
            Optional<String> missing = identity.missingClientUsage();
            if (missing.isPresent() && !isAlone) {
                throw new ConfigException("cannot use TLS: " + missing.get());
            }
        } catch (TlsException unusable) {
            throw new ConfigException("cannot use TLS: " + unusable.getMessage());
        }
    }
}
