package dev.paxoskv.operator.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/** A certificate authority that issues the certificates of one cluster. */
record Authority(X509Certificate certificate, PrivateKey key) {

    private static final Duration LIFETIME = Duration.ofDays(3650);
    private static final Duration ISSUED_LIFETIME = Duration.ofDays(365);

    /** Certificates are valid from this long ago, because the clocks of other machines may be slow. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    /** Creates an authority with a new key. */
    static Authority create(String name, Instant now) {
        KeyPair keys = newKeys();
        X500Principal subject = new X500Principal("CN=" + name + ", O=PaxosKV");
        try {
            JcaX509v3CertificateBuilder builder = builder(subject, subject, keys.getPublic(), now, now.plus(LIFETIME));
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return new Authority(sign(builder, keys.getPrivate()), keys.getPrivate());
        } catch (IOException | GeneralSecurityException | OperatorCreationException impossible) {
            throw new IllegalStateException("cannot create a certificate authority", impossible);
        }
    }

    static Authority read(String certificate, String key) throws UnusableException {
        X509Certificate first = Pem.certificates(certificate).getFirst();
        return new Authority(first, Pem.key(key, first));
    }

    /** Whether certificates issued from now on might outlive the authority. */
    boolean isOld(Instant now) {
        return now.plus(ISSUED_LIFETIME.multipliedBy(2))
                .isAfter(certificate.getNotAfter().toInstant());
    }

    /** Whether a certificate is from this authority, and for these hosts. */
    boolean hasIssued(Credentials credentials, List<String> hosts) throws UnusableException {
        return hasIssued(credentials)
                && Hosts.are(hosts, Pem.certificates(credentials.certificate()).getFirst());
    }

    boolean hasIssued(Credentials credentials) throws UnusableException {
        try {
            Pem.certificates(credentials.certificate()).getFirst().verify(certificate.getPublicKey());
            return true;
        } catch (GeneralSecurityException other) {
            return false;
        }
    }

    /** Issues a certificate for servers and clients, with a new key. */
    Credentials issue(String name, List<String> hosts, Instant now) {
        return issue(name, now, List.of(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth), names(hosts));
    }

    /**
     * The credentials with which a user logs in. Issues a new certificate if the current one is missing, unusable, old, or
     * from another authority. In the last case, this method first gives the members time to trust this authority.
     *
     * @param held the current credentials of the user; null if there are none
     * @param members the credentials of the members. The user trusts the same authorities
     * @param delay how long the members may need to trust this authority
     */
    Credentials renewForUser(String user, @Nullable Credentials held, Rollover members, Duration delay, Instant now) {
        Credentials login = held != null && isUsable(held, members, delay, now)
                ? held
                : issue(user, now, List.of(KeyPurposeId.id_kp_clientAuth), null);
        return new Credentials(
                login.certificate(), login.key(), members.credentials().authorities());
    }

    private boolean isUsable(Credentials login, Rollover members, Duration delay, Instant now) {
        try {
            var _ = login.client();
            boolean trusted =
                    Pem.certificates(members.credentials().authorities()).contains(certificate)
                            && !now.isBefore(members.since().plus(delay));
            return !login.isOld(now) && (hasIssued(login) || !trusted);
        } catch (UnusableException damaged) {
            return false;
        }
    }

    private Credentials issue(String name, Instant now, List<KeyPurposeId> purposes, @Nullable GeneralNames hosts) {
        KeyPair keys = newKeys();
        try {
            JcaX509v3CertificateBuilder builder = builder(
                    certificate.getSubjectX500Principal(),
                    new X500Principal("CN=" + name),
                    keys.getPublic(),
                    now,
                    now.plus(ISSUED_LIFETIME));
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new)));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate));
            if (hosts != null) {
                builder.addExtension(Extension.subjectAlternativeName, false, hosts);
            }
            return new Credentials(Pem.of(sign(builder, key)), Pem.of(keys.getPrivate()), Pem.of(certificate));
        } catch (IOException | GeneralSecurityException | OperatorCreationException impossible) {
            throw new IllegalStateException("cannot issue a certificate", impossible);
        }
    }

    private static GeneralNames names(List<String> hosts) {
        return new GeneralNames(hosts.stream()
                .map(host -> new GeneralName(Hosts.isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new));
    }

    private static JcaX509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, PublicKey key, Instant now, Instant end)
            throws IOException, GeneralSecurityException {
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(127, new SecureRandom()).add(BigInteger.ONE),
                Date.from(now.minus(CLOCK_SKEW)),
                Date.from(end),
                subject,
                key);
        builder.addExtension(
                Extension.subjectKeyIdentifier, false, new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
        return builder;
    }

    private static X509Certificate sign(JcaX509v3CertificateBuilder builder, PrivateKey key)
            throws OperatorCreationException, GeneralSecurityException {
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this Java has no EC keys", impossible);
        }
    }
}
