package dev.paxoskv.node.platform.tls;

import static java.time.temporal.ChronoUnit.DAYS;

import dev.paxoskv.client.internal.tls.Credentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A certificate authority whose key is in the memory of this process. New keys are on the curve P-256. Bouncy Castle encodes
 * the certificates, and the JDK signs them. Used by one thread.
 */
public final class LocalAuthority implements AutoCloseable {
    private static final int AUTHORITY_DAYS = 3650;
    private static final int SERIAL_BITS = 120;

    private final Credentials own;
    private boolean closed;

    /**
     * The subject of a certificate.
     *
     * @param commonName the name of a node or a user
     * @param hosts the host names and IP addresses of a node; none for a user
     * @param firstDay the first valid day: 0 for today, -1 for yesterday
     * @param days the number of valid days
     */
    public record Subject(String commonName, List<String> hosts, int firstDay, int days) {}

    private enum Role {
        AUTHORITY,
        SERVER_AND_CLIENT,
        CLIENT
    }

    /** Creates an authority with a new key. It is valid since yesterday, because the clocks of other machines may lag. */
    public LocalAuthority(String name) {
        this(selfSigned(new Subject(name, List.of(), -1, AUTHORITY_DAYS + 2), Role.AUTHORITY));
    }

    /** Uses an existing authority, whose key is one that {@link #canSignWith} accepts. */
    public LocalAuthority(Credentials own) {
        this.own = own;
    }

    /** Creates a key, and a certificate for a server and client that this key signs. */
    public static Credentials selfSigned(Subject subject) {
        return selfSigned(subject, Role.SERVER_AND_CLIENT);
    }

    private static Credentials selfSigned(Subject subject, Role role) {
        KeyPair its = newKeys();
        return new Credentials(List.of(sign(subject, its.getPublic(), role, null, its.getPrivate())), its.getPrivate());
    }

    /** Returns the certificate and the key of the authority. */
    public Credentials credentials() {
        return own;
    }

    /** Writes the CA certificate. */
    public void writeCertificate(Path file) throws IOException {
        Files.writeString(file, pem(own.certificate()));
    }

    /**
     * Issues a certificate with a new key.
     *
     * @param certificate the file for the certificate
     * @param key the file for the private key, which only its owner can read
     */
    public void issue(Subject subject, Path certificate, Path key) throws IOException {
        Credentials issued = issue(subject);
        Files.writeString(certificate, pem(issued.certificate()));
        Files.deleteIfExists(key);
        Files.createFile(key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(key, pem(issued.key()));
    }

    /** Issues a certificate with a new key. */
    public Credentials issue(Subject subject) {
        KeyPair its = newKeys();
        return new Credentials(List.of(certify(subject, its.getPublic())), its.getPrivate());
    }

    /** Issues a certificate for an existing key. */
    public X509Certificate certify(Subject subject, PublicKey key) {
        if (closed) {
            throw new IllegalStateException("the authority is closed");
        }
        Role role = subject.hosts().isEmpty() ? Role.CLIENT : Role.SERVER_AND_CLIENT;
        return sign(subject, key, role, own.certificate(), own.key());
    }

    /** Without an issuer, the certificate is self-signed. */
    private static X509Certificate sign(
            Subject subject, PublicKey its, Role role, @Nullable X509Certificate issuer, PrivateKey signer) {
        Instant start = Instant.now().plus(subject.firstDay(), DAYS);
        var builder = new X509v3CertificateBuilder(
                issuer == null
                        ? name(subject.commonName())
                        : X500Name.getInstance(issuer.getSubjectX500Principal().getEncoded()),
                new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(SERIAL_BITS),
                Date.from(start),
                Date.from(start.plus(subject.days(), DAYS)),
                name(subject.commonName()),
                SubjectPublicKeyInfo.getInstance(its.getEncoded()));
        try {
            addPurposes(builder, role);
            GeneralName[] hosts =
                    subject.hosts().stream().map(LocalAuthority::host).toArray(GeneralName[]::new);
            if (hosts.length > 0) {
                builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(hosts));
            }
            // Python rejects a chain without these identifiers
            SubjectKeyIdentifier id = new JcaX509ExtensionUtils().createSubjectKeyIdentifier(its);
            byte[] issuerId = (issuer == null ? id : keyIdentifier(issuer)).getKeyIdentifier();
            byte[] encoded = builder.addExtension(Extension.subjectKeyIdentifier, false, id)
                    .addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(issuerId))
                    .build(new JcaContentSignerBuilder(signature(signer).orElseThrow()).build(signer))
                    .getEncoded();
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        } catch (IOException | GeneralSecurityException | OperatorCreationException failure) {
            throw new IllegalStateException("cannot create a certificate for " + subject, failure);
        }
    }

    /** Other programs compute the identifier in other ways, and clients look for the one that the issuer has. */
    private static SubjectKeyIdentifier keyIdentifier(X509Certificate issuer) throws GeneralSecurityException {
        byte[] extension = issuer.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        return extension == null
                ? new JcaX509ExtensionUtils().createSubjectKeyIdentifier(issuer.getPublicKey())
                : SubjectKeyIdentifier.getInstance(
                        ASN1OctetString.getInstance(extension).getOctets());
    }

    /** Whether an authority can have this type of key: RSA, EC or EdDSA. */
    public static boolean canSignWith(PrivateKey key) {
        return signature(key).isPresent();
    }

    private static Optional<String> signature(PrivateKey key) {
        if (key instanceof EdECKey edwards) {
            return Optional.of(edwards.getParams().getName());
        }
        return switch (key.getAlgorithm()) {
            case "EC" -> Optional.of("SHA256withECDSA");
            case "RSA" -> Optional.of("SHA256withRSA");
            default -> Optional.empty();
        };
    }

    private static void addPurposes(X509v3CertificateBuilder builder, Role role) throws IOException {
        if (role == Role.AUTHORITY) {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return;
        }
        KeyPurposeId[] purposes = role == Role.CLIENT
                ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                : new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
    }

    private static GeneralName host(String host) {
        try {
            byte[] address = InetAddress.ofLiteral(host).getAddress();
            return new GeneralName(GeneralName.iPAddress, new DEROctetString(address));
        } catch (IllegalArgumentException notAnAddress) {
            return new GeneralName(GeneralName.dNSName, host);
        }
    }

    /** Given as a string, a name that begins with {@code #} would be decoded. */
    private static X500Name name(String commonName) {
        return new X500NameBuilder()
                .addRDN(BCStyle.CN, new DERUTF8String(commonName))
                .build();
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException("this Java does not support P-256", unsupported);
        }
    }

    /** Returns the content of a PEM file. */
    public static String pem(X509Certificate certificate) {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateException invalid) {
            throw new IllegalArgumentException("cannot encode a certificate", invalid);
        }
    }

    /** Returns the content of a PEM file. */
    public static String pem(PrivateKey key) {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    private static String pem(String label, byte[] der) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n";
    }

    /** Ends the issuing of certificates. */
    @Override
    public void close() {
        closed = true;
    }
}
