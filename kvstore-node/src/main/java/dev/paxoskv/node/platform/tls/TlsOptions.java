package dev.paxoskv.node.platform.tls;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of one certificate of a node, which serves its clients, its peers, or both.
 *
 * @param certificate where it comes from
 * @param authorities the PEM file with the CA certificates that verify members, and by default clients; null if the
 *     certificate is self-signed or only for clients
 * @param mode whether to accept plain text too
 * @param protectsAdministration whether administration needs the certificate of the user root even without users
 * @param reloadInterval how often the files are checked for changes
 * @param host the host of the node's peer address, which its certificate should be valid for; empty if it is not known
 * @param clientAuthorities the PEM file with the only CA certificates that verify clients; null for those of the members
 * @param revocationLists the file with revocation lists for members and clients; null for none
 * @param requiresClientCertificate whether clients without a valid certificate are rejected
 * @param policy what else a connection needs
 */
public record TlsOptions(
        CertificateSource certificate,
        @Nullable Path authorities,
        Mode mode,
        boolean protectsAdministration,
        Duration reloadInterval,
        String host,
        @Nullable Path clientAuthorities,
        @Nullable Path revocationLists,
        boolean requiresClientCertificate,
        TlsPolicy policy) {

    /** Whether plain text is accepted. */
    public enum Mode {
        /** TLS only. */
        REQUIRED,
        /** All ports accept TLS and plain text, while a running cluster switches to TLS. */
        OPTIONAL
    }

    /**
     * Checks the interval.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public TlsOptions {
        if (!reloadInterval.isPositive()) {
            throw new IllegalArgumentException(
                    "paxoskv.tls.reload-interval must be positive (got " + reloadInterval + ")");
        }
    }

    /** Creates options with one CA file, optional client certificates, and no check of the host. */
    public TlsOptions(
            Path certificate,
            Path key,
            Path authorities,
            Mode mode,
            boolean protectsAdministration,
            Duration reloadInterval) {
        this(
                new CertificateSource.PemFiles(certificate, key),
                authorities,
                mode,
                protectsAdministration,
                reloadInterval,
                "",
                null,
                null,
                false,
                TlsPolicy.DEFAULT);
    }

    /** Returns the same options for another certificate. */
    public TlsOptions with(CertificateSource other) {
        return new TlsOptions(
                other,
                authorities,
                mode,
                protectsAdministration,
                reloadInterval,
                host,
                clientAuthorities,
                revocationLists,
                requiresClientCertificate,
                policy);
    }

    /** Returns the options for the connections that the node opens, if these have a certificate of their own. */
    public Optional<TlsOptions> outgoing() {
        return certificate instanceof CertificateSource.PemFiles files
                ? Optional.ofNullable(files.client()).map(this::with)
                : Optional.empty();
    }

    /** Whether there are CA certificates for clients. Without them, a server asks for no certificate. */
    public boolean verifiesClients() {
        return authorities != null || clientAuthorities != null;
    }
}
