package dev.paxoskv.client.internal.tls;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
        Credentials credentials = readPair(certificate, key, null);
        requireValid(credentials.certificate(), certificate);
        return credentials;
    }

    /**
     * The same, whether or not the certificate is valid now. Returns {@code checked} if the files still contain it, which saves
     * a signature and its verification.
     */
    public static Credentials readPair(Path certificate, Path key, @Nullable Credentials checked) throws TlsException {
        List<X509Certificate> chain = Pem.certificates(certificate);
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
        String name = "the certificate in " + file;
        Optional<String> problem = CertificateRules.expired(certificate, name, now)
                .or(() -> CertificateRules.notYetValid(certificate, name, now));
        if (problem.isPresent()) {
            throw new TlsException(problem.get());
        }
    }

    public X509Certificate certificate() {
        return chain.get(0);
    }
}
