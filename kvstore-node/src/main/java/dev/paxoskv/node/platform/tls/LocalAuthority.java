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
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A certificate authority for clusters on this machine. Its keys are on the curve P-256, and its own key is only in memory.
 * Bouncy Castle encodes the certificates, and the JDK signs them. Used by one thread.
 */
public final class LocalAuthority implements AutoCloseable {
    private static final int AUTHORITY_DAYS = 3650;
    private static final int SERIAL_BITS = 120;

    private final String name;
    private final KeyPair keys = newKeys();
    private final byte[] own;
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

    /** Creates an authority with a new key. */
    public LocalAuthority(String name) {
        this.name = name;
        Subject self = new Subject(name, List.of(), 0, AUTHORITY_DAYS);
        own = certify(self, keys, name, keys, Role.AUTHORITY);
    }

    /** Creates a key, and a certificate for a server and client that this key signs. */
    public static Credentials selfSigned(Subject subject) {
        KeyPair its = newKeys();
        byte[] encoded = certify(subject, its, subject.commonName(), its, Role.SERVER_AND_CLIENT);
        try {
            var parsed = CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
            return new Credentials(List.of((X509Certificate) parsed), its.getPrivate());
        } catch (CertificateException invalid) {
            throw new IllegalArgumentException("cannot create a certificate for " + subject, invalid);
        }
    }

    /** Writes the CA certificate. */
    public void writeCertificate(Path file) throws IOException {
        Files.writeString(file, pem("CERTIFICATE", own));
    }

    /**
     * Issues a certificate with a new key.
     *
     * @param certificate the file for the certificate
     * @param key the file for the private key, which only its owner can read
     */
    public void issue(Subject subject, Path certificate, Path key) throws IOException {
        if (closed) {
            throw new IllegalStateException("the authority is closed");
        }
        KeyPair its = newKeys();
        Role role = subject.hosts().isEmpty() ? Role.CLIENT : Role.SERVER_AND_CLIENT;
        Files.writeString(certificate, pem("CERTIFICATE", certify(subject, its, name, keys, role)));
        Files.deleteIfExists(key);
        Files.createFile(key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(key, pem("PRIVATE KEY", its.getPrivate().getEncoded()));
    }

    private static byte[] certify(Subject subject, KeyPair its, String issuer, KeyPair signer, Role role) {
        Instant start = Instant.now().plus(subject.firstDay(), DAYS);
        var builder = new X509v3CertificateBuilder(
                name(issuer),
                new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(SERIAL_BITS),
                Date.from(start),
                Date.from(start.plus(subject.days(), DAYS)),
                name(subject.commonName()),
                SubjectPublicKeyInfo.getInstance(its.getPublic().getEncoded()));
        try {
            addPurposes(builder, role);
            GeneralName[] hosts =
                    subject.hosts().stream().map(LocalAuthority::host).toArray(GeneralName[]::new);
            if (hosts.length > 0) {
                builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(hosts));
            }
            // Python rejects a chain without these identifiers
            var ids = new JcaX509ExtensionUtils();
            return builder.addExtension(
                            Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(its.getPublic()))
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            ids.createAuthorityKeyIdentifier(signer.getPublic()))
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer.getPrivate()))
                    .getEncoded();
        } catch (IOException | GeneralSecurityException | OperatorCreationException failure) {
            throw new IllegalStateException("cannot create a certificate for " + subject, failure);
        }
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
