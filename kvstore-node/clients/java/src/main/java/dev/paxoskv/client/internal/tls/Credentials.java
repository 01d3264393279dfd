package dev.paxoskv.client.internal.tls;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The certificate and key of a node or client.
 *
 * @param chain its certificate, followed by intermediate CA certificates
 * @param key the private key of its certificate
 */
public record Credentials(List<X509Certificate> chain, PrivateKey key) {

    /**
     * Reads PEM files.
     *
     * @throws TlsException if a file cannot be read, the certificate is not valid now, or the key does not match it
     */
    public static Credentials read(Path certificate, Path key) throws TlsException {
        return read(certificate, key, null);
    }

    /** Reads the files again. Returns {@code checked} if they still contain it, which saves a signature and its verification. */
    public static Credentials read(Path certificate, Path key, @Nullable Credentials checked) throws TlsException {
        List<X509Certificate> chain = Pem.certificates(certificate);
        requireValid(chain.get(0), certificate);
        Credentials credentials =
                new Credentials(chain, Pem.key(key, chain.get(0).getPublicKey()));
        if (checked != null && checked.equals(credentials)) {
            return checked;
        }
        if (!CertificateRules.isPair(credentials.certificate(), credentials.key())) {
            throw new TlsException("the private key in " + key + " does not match the certificate in " + certificate);
        }
        return credentials;
    }

    private static void requireValid(X509Certificate certificate, Path file) throws TlsException {
        Instant now = Instant.now();
        if (CertificateRules.hasExpired(certificate, now)) {
            throw new TlsException("the certificate in " + file + " expired on "
                    + certificate.getNotAfter().toInstant() + ": renew it");
        }
        if (CertificateRules.isNotYetValid(certificate, now)) {
            throw new TlsException("the certificate in " + file + " is valid only from "
                    + certificate.getNotBefore().toInstant() + ": check the clock of this host");
        }
    }

    public X509Certificate certificate() {
        return chain.get(0);
    }
}
