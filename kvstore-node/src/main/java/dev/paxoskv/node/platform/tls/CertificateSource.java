package dev.paxoskv.node.platform.tls;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where the certificate of a node comes from. Its text follows "the certificate in" in messages. */
public sealed interface CertificateSource {

    /**
     * PEM files.
     *
     * @param certificate has the certificate, followed by intermediate CA certificates
     * @param key has its private key
     * @param clientOnly whether no server presents this certificate
     * @param client a second certificate for the connections that the node opens; null if this one serves them too
     */
    record PemFiles(
            Path certificate,
            Path key,
            boolean clientOnly,
            @Nullable PemFiles client) implements CertificateSource {
        /** Names a certificate for both directions. */
        public PemFiles(Path certificate, Path key) {
            this(certificate, key, false, null);
        }

        /** Adds a second certificate for the connections that the node opens. */
        public PemFiles withClient(Path clientCertificate, Path clientKey) {
            return new PemFiles(certificate, key, false, new PemFiles(clientCertificate, clientKey, true, null));
        }

        @Override
        public String toString() {
            return certificate.toString();
        }
    }

    /**
     * The node creates one at each start, and before it expires. It encrypts connections, but proves no identity. It is not
     * stored, because the data directory may turn out to belong to another program.
     */
    record SelfSigned(List<String> hosts, int days) implements CertificateSource {
        @Override
        public String toString() {
            return "memory";
        }
    }
}
