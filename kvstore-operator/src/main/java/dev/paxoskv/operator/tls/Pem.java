package dev.paxoskv.operator.tls;

import dev.paxoskv.client.internal.tls.TlsException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CRLException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Reads and writes certificates, revocation lists and private keys as PEM. */
final class Pem {

    private Pem() {}

    static List<X509Certificate> certificates(String text) throws UnusableException {
        try {
            List<X509Certificate> certificates =
                    CertificateFactory.getInstance("X.509").generateCertificates(bytes(text)).stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (certificates.isEmpty()) {
                throw new UnusableException("there is no PEM certificate in the text");
            }
            return certificates;
        } catch (CertificateException damaged) {
            throw new UnusableException("a certificate is damaged: " + damaged.getMessage());
        }
    }

    static List<X509CRL> revocationLists(String text) throws UnusableException {
        try {
            List<X509CRL> lists = CertificateFactory.getInstance("X.509").generateCRLs(bytes(text)).stream()
                    .map(X509CRL.class::cast)
                    .toList();
            if (lists.isEmpty()) {
                throw new UnusableException("there is no revocation list: expected -----BEGIN X509 CRL");
            }
            return lists;
        } catch (CertificateException | CRLException damaged) {
            throw new UnusableException("a revocation list is damaged, or not PEM: " + damaged.getMessage());
        }
    }

    /** Java skips a block that follows a byte order mark. A bundle can have one for each file that it was made of. */
    private static ByteArrayInputStream bytes(String text) {
        return new ByteArrayInputStream(text.replace("\ufeff", "").getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a certificate and its issuers as members do. Unlike {@link #certificates}, they read no PKCS #7. */
    static List<X509Certificate> chain(String text) throws UnusableException {
        try {
            return dev.paxoskv.client.internal.tls.Pem.certificates(
                    text.getBytes(StandardCharsets.UTF_8), Path.of(Credentials.CERTIFICATE), _ -> {});
        } catch (TlsException unreadable) {
            throw new UnusableException(String.valueOf(unreadable.getMessage()));
        }
    }

    /** Reads the private key of a certificate as members do. */
    static PrivateKey key(String text, X509Certificate certificate) throws UnusableException {
        try {
            return dev.paxoskv.client.internal.tls.Pem.key(
                    text.getBytes(StandardCharsets.UTF_8), Path.of(Credentials.KEY), certificate.getPublicKey());
        } catch (TlsException unreadable) {
            throw new UnusableException(String.valueOf(unreadable.getMessage()));
        }
    }

    static String of(Collection<X509Certificate> certificates) {
        return certificates.stream().map(Pem::of).collect(Collectors.joining());
    }

    static String of(X509Certificate certificate) {
        try {
            return block("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException impossible) {
            throw new IllegalStateException("a certificate without an encoding", impossible);
        }
    }

    static String of(X509CRL list) {
        try {
            return block("X509 CRL", list.getEncoded());
        } catch (CRLException impossible) {
            throw new IllegalStateException("a revocation list without an encoding", impossible);
        }
    }

    static String of(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    private static String block(String label, byte[] der) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n";
    }
}
