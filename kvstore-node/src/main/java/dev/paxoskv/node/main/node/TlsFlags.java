package dev.paxoskv.node.main.node;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code paxoskv node} for TLS. */
final class TlsFlags {
    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description = "This node's certificate (PEM). With it, all ports use TLS.")
    private @Nullable String tlsCert;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "The private key of --tls-cert (PEM).")
    private @Nullable String tlsKey;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description = "The CA certificates that verify members and clients (PEM).")
    private @Nullable String tlsCa;

    @Option(
            names = "--tls-mode",
            paramLabel = "MODE",
            description = "'required' (default), or 'optional' to also accept plain text while you enable TLS in a"
                    + " running cluster.")
    private @Nullable String tlsMode;

    @Option(
            names = "--client-cert-auth",
            description = "Require a client certificate on both client ports, except for probes and metrics.")
    private boolean clientCertAuth;

    @Option(
            names = "--tls-client-ca",
            paramLabel = "FILE",
            description = "Verify clients with these CA certificates (PEM) instead of --tls-ca.")
    private @Nullable String tlsClientCa;

    @Option(
            names = "--tls-crl",
            paramLabel = "FILE",
            description = "Reject members and clients that these certificate revocation lists name (PEM or DER).")
    private @Nullable String tlsCrl;

    @Option(names = "--peer-tls-cert", paramLabel = "FILE", description = "A separate certificate for peers (PEM).")
    private @Nullable String peerCert;

    @Option(names = "--peer-tls-key", paramLabel = "FILE", description = "The private key of --peer-tls-cert (PEM).")
    private @Nullable String peerKey;

    @Option(
            names = "--peer-tls-ca",
            paramLabel = "FILE",
            description = "The CA certificates that verify the certificates of peers (PEM).")
    private @Nullable String peerCa;

    /** The settings by name; null for those that were not given. */
    Map<String, @Nullable String> settings() {
        Map<String, @Nullable String> settings = new LinkedHashMap<>();
        settings.put("tls.cert-file", tlsCert);
        settings.put("tls.key-file", tlsKey);
        settings.put("tls.ca-file", tlsCa);
        settings.put("tls.mode", tlsMode);
        settings.put("tls.client-cert-auth", clientCertAuth ? "true" : null);
        settings.put("tls.client-ca-file", tlsClientCa);
        settings.put("tls.crl-file", tlsCrl);
        settings.put("peer-tls.cert-file", peerCert);
        settings.put("peer-tls.key-file", peerKey);
        settings.put("peer-tls.ca-file", peerCa);
        return settings;
    }
}
