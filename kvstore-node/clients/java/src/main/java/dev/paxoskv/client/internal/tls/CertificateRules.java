package dev.paxoskv.client.internal.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * When and for what a certificate can be used. Nodes and the operator apply the same rules, so that the operator adopts no
 * certificate that stops members. A certificate without an extension for usages permits all usages of that kind.
 */
public final class CertificateRules {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int DIGITAL_SIGNATURE = 0;

    private CertificateRules() {}

    public static boolean hasExpired(X509Certificate certificate, Instant now) {
        return now.isAfter(certificate.getNotAfter().toInstant());
    }

    public static boolean isNotYetValid(X509Certificate certificate, Instant now) {
        return now.isBefore(certificate.getNotBefore().toInstant());
    }

    /** Returns the message for a certificate that has expired; empty if it has not. */
    public static Optional<String> expired(X509Certificate certificate, String name, Instant now) {
        return hasExpired(certificate, now)
                ? Optional.of(name + " expired on " + certificate.getNotAfter().toInstant() + ": renew it")
                : Optional.empty();
    }

    /** Like {@link #expired}, for a certificate whose validity has not begun. */
    public static Optional<String> notYetValid(X509Certificate certificate, String name, Instant now) {
        return isNotYetValid(certificate, now)
                ? Optional.of(name + " is valid only from "
                        + certificate.getNotBefore().toInstant() + ": check the clock of this host")
                : Optional.empty();
    }

    /**
     * Returns why a member cannot accept connections with this certificate; empty if its usages permit that.
     *
     * @param name what the message calls the certificate
     */
    public static Optional<String> missingServerUsage(X509Certificate certificate, String name) {
        boolean[] usages = certificate.getKeyUsage();
        if (usages != null && !usages[DIGITAL_SIGNATURE]) {
            return Optional.of(
                    name + " lacks the key usage digitalSignature, which a TLS handshake needs: issue one that has it");
        }
        return hasExtendedUsage(certificate, SERVER_AUTH) ? Optional.empty() : Optional.of(lacks(name, "serverAuth"));
    }

    /** Like {@link #missingServerUsage}, for what a member also needs to connect to other members. */
    public static Optional<String> missingClientUsage(X509Certificate certificate, String name) {
        return hasExtendedUsage(certificate, CLIENT_AUTH) ? Optional.empty() : Optional.of(lacks(name, "clientAuth"));
    }

    /** Whether the key belongs to the certificate. */
    public static boolean isPair(X509Certificate certificate, PrivateKey key) {
        byte[] message = "pair".getBytes(StandardCharsets.US_ASCII);
        try {
            Signature signature = Signature.getInstance(signatureAlgorithm(key));
            signature.initSign(key);
            signature.update(message);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(message);
            return signature.verify(signed);
        } catch (GeneralSecurityException notEvenAlike) {
            return false;
        }
    }

    private static String signatureAlgorithm(PrivateKey key) {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC", "ECDSA" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
    }

    private static boolean hasExtendedUsage(X509Certificate certificate, String usage) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(usage) || usages.contains(ANY_USAGE);
        } catch (CertificateParsingException damaged) {
            return false;
        }
    }

    private static String lacks(String name, String usage) {
        return name + " lacks the extended key usage " + usage
                + ": issue one with serverAuth and clientAuth, because members connect to each other";
    }
}
