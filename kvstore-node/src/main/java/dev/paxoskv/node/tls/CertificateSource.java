package dev.paxoskv.node.tls;

import java.nio.file.Path;
import java.util.List;

/** Where the certificate of a node comes from. Its text follows "the certificate in" in messages. */
public sealed interface CertificateSource {

    /**
     * PEM files.
     *
     * @param certificate has the certificate, followed by intermediate CA certificates
     * @param key has its private key
     */
    record PemFiles(Path certificate, Path key) implements CertificateSource {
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
