package dev.paxoskv.node.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.Der;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * A certificate authority for clusters on this machine. It encodes certificates as in RFC 5280, with keys on the curve P-256,
 * because the JDK has no API for that. Its own key is only in memory. Used by one thread.
 */
public final class LocalAuthority implements AutoCloseable {
    private static final int AUTHORITY_DAYS = 3650;
    private static final int FIRST_YEAR_WITH_FOUR_DIGITS = 2050;
    private static final int SERIAL_BYTES = 16;
    private static final int KEY_ID_BYTES = 20;

    // tags of DER
    private static final int INTEGER = 0x02;
    private static final int BITS = 0x03;
    private static final int TEXT = 0x0c;
    private static final int SHORT_TIME = 0x17;
    private static final int LONG_TIME = 0x18;
    private static final int SET = 0x31;
    private static final int KEY_ID = 0x80;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int EXTENSIONS = 0xa3;

    // whole elements
    private static final byte[] VERSION_3 = hex("a003020102");
    private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
    private static final byte[] IS_AUTHORITY = hex("300f0603551d130101ff040530030101ff");
    private static final byte[] SIGNS_CERTIFICATES_AND_LISTS = hex("300e0603551d0f0101ff040403020106");
    private static final byte[] COMMON_NAME = hex("0603550403");
    private static final byte[] SUBJECT_KEY = hex("0603551d0e");
    private static final byte[] AUTHORITY_KEY = hex("0603551d23");
    private static final byte[] ALTERNATIVE_NAMES = hex("0603551d11");
    private static final byte[] EXTENDED_USAGE = hex("0603551d25");
    private static final byte[] SERVER = hex("06082b06010505070301");
    private static final byte[] CLIENT = hex("06082b06010505070302");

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

    /** Creates an authority with a new key. */
    public LocalAuthority(String name) {
        this.name = name;
        Subject self = new Subject(name, List.of(), 0, AUTHORITY_DAYS);
        own = certify(self, keys, name, keys, List.of(IS_AUTHORITY, SIGNS_CERTIFICATES_AND_LISTS));
    }

    /** Creates a key, and a certificate for a server and client that this key signs. */
    public static Credentials selfSigned(Subject subject) {
        KeyPair its = newKeys();
        byte[] encoded = certify(subject, its, subject.commonName(), its, purposes(subject, true));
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
        List<byte[]> purposes = purposes(subject, !subject.hosts().isEmpty());
        Files.writeString(certificate, pem("CERTIFICATE", certify(subject, its, name, keys, purposes)));
        Files.deleteIfExists(key);
        Files.createFile(key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(key, pem("PRIVATE KEY", its.getPrivate().getEncoded()));
    }

    private static List<byte[]> purposes(Subject subject, boolean serves) {
        byte[] usage = extension(EXTENDED_USAGE, serves ? Der.sequence(SERVER, CLIENT) : Der.sequence(CLIENT));
        byte[][] hosts = subject.hosts().stream().map(LocalAuthority::host).toArray(byte[][]::new);
        return hosts.length == 0 ? List.of(usage) : List.of(usage, extension(ALTERNATIVE_NAMES, Der.sequence(hosts)));
    }

    private static byte[] host(String host) {
        try {
            return element(IP_ADDRESS, InetAddress.ofLiteral(host).getAddress());
        } catch (IllegalArgumentException notAnAddress) {
            return element(DNS_NAME, host.getBytes(US_ASCII));
        }
    }

    private static byte[] certify(Subject subject, KeyPair its, String issuer, KeyPair signer, List<byte[]> purposes) {
        OffsetDateTime start = OffsetDateTime.now(ZoneOffset.UTC).plusDays(subject.firstDay());
        try {
            List<byte[]> extensions = new ArrayList<>(purposes);
            extensions.add(extension(SUBJECT_KEY, Der.octets(keyId(its))));
            extensions.add(extension(AUTHORITY_KEY, Der.sequence(element(KEY_ID, keyId(signer)))));
            byte[] content = Der.sequence(
                    VERSION_3,
                    newSerial(),
                    ECDSA_WITH_SHA256,
                    name(issuer),
                    Der.sequence(time(start), time(start.plusDays(subject.days()))),
                    name(subject.commonName()),
                    its.getPublic().getEncoded(),
                    element(EXTENSIONS, Der.sequence(extensions.toArray(byte[][]::new))));
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(signer.getPrivate());
            signature.update(content);
            byte[] signed = signature.sign();
            // the first byte counts the unused bits
            byte[] bits = ByteBuffer.allocate(1 + signed.length).put(1, signed).array();
            return Der.sequence(content, ECDSA_WITH_SHA256, element(BITS, bits));
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException("this Java does not support ECDSA", unsupported);
        }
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

    private static byte[] newSerial() {
        byte[] serial = new byte[SERIAL_BYTES];
        new SecureRandom().nextBytes(serial);
        serial[0] = 1; // positive, and without a leading zero
        return element(INTEGER, serial);
    }

    private static byte[] keyId(KeyPair pair) throws GeneralSecurityException {
        return Arrays.copyOf(
                MessageDigest.getInstance("SHA-256").digest(pair.getPublic().getEncoded()), KEY_ID_BYTES);
    }

    private static byte[] name(String commonName) {
        return Der.sequence(element(SET, Der.sequence(COMMON_NAME, element(TEXT, commonName.getBytes(UTF_8)))));
    }

    private static byte[] time(OffsetDateTime time) {
        String text = DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'").format(time);
        return time.getYear() < FIRST_YEAR_WITH_FOUR_DIGITS
                ? element(SHORT_TIME, text.substring(2).getBytes(US_ASCII))
                : element(LONG_TIME, text.getBytes(US_ASCII));
    }

    private static byte[] extension(byte[] id, byte[] value) {
        return Der.sequence(id, Der.octets(value));
    }

    private static byte[] element(int tag, byte[] content) {
        byte[] element = Der.octets(content);
        element[0] = (byte) tag;
        return element;
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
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
