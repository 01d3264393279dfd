package dev.paxoskv.node.platform.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.paxoskv.client.internal.tls.Der;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.platform.tls.TlsOptions.Mode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** A CA that issues certificates with any usages, and revocation lists. It encodes them itself, because keytool is slow. */
public final class TestAuthority {
    /** The end of the validity of certificates and of current revocation lists. */
    public static final Instant END = Instant.parse("2100-01-01T00:00:00Z");

    private static final Instant START = Instant.parse("2000-01-01T00:00:00Z");
    private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");

    /** The extensions of X.509, each with its identifier and its value as DER. */
    public enum Extension {
        AUTHORITY("551d13", "30030101ff"),
        LOOPBACK("551d11", "300687047f000001"),
        BOTH_LOOPBACKS("551d11", "301887047f000001871000000000000000000000000000000001"),
        SERVER_AND_CLIENT("551d25", "301406082b0601050507030106082b06010505070302"),
        ONLY_SERVER("551d25", "300a06082b06010505070301"),
        ONLY_CLIENT("551d25", "300a06082b06010505070302"),
        ONLY_KEY_AGREEMENT("551d0f", "03020308");

        private final String id;
        private final String value;

        Extension(String id, String value) {
            this.id = id;
            this.value = value;
        }

        private byte[] encoded() {
            return Der.sequence(element(0x06, hex(id)), Der.octets(hex(value)));
        }
    }

    /** The files of a certificate and its key. */
    public record Issued(int serial, Path certificate, Path key) {

        /** Returns a client with this certificate, which trusts that CA. */
        public ClientTls client(TestAuthority trusted) throws TlsException {
            return ClientTls.read(trusted.certificate(), certificate, key);
        }
    }

    private final Path directory;
    private final String name;
    private final KeyPair keys = newKeys();
    private final String pem;
    private final boolean isIntermediate;
    private final int ownSerial;
    private int serials;

    /** Creates a root CA, which writes its files into a new directory in this one. */
    public TestAuthority(Path parent, String name) throws IOException {
        this(parent, name, null);
    }

    /** Creates a CA below another one, if there is one. */
    public TestAuthority(Path parent, String name, @Nullable TestAuthority above) throws IOException {
        directory = Files.createTempDirectory(parent, name);
        this.name = name;
        isIntermediate = above != null;
        TestAuthority issuer = above == null ? this : above;
        ownSerial = ++issuer.serials;
        pem = issuer.certify(ownSerial, name, keys, Extension.AUTHORITY);
        Files.writeString(certificate(), pem);
    }

    /** Returns the file of the CA certificate. */
    public Path certificate() {
        return directory.resolve("ca.pem");
    }

    /** Certifies the name and key of a CA, which may be this one, with another end. Returns PEM. */
    public String recertify(TestAuthority subject, Instant end) {
        return certify(++serials, subject.name, subject.keys, START, end, Extension.AUTHORITY);
    }

    /** Returns the serial number of the CA certificate. */
    public int serial() {
        return ownSerial;
    }

    /** Issues a certificate for a node at 127.0.0.1. */
    public Issued node() throws IOException {
        return issue("node", Extension.LOOPBACK, Extension.SERVER_AND_CLIENT);
    }

    /** Issues a certificate for a user. */
    public Issued user(String user) throws IOException {
        return issue(user, Extension.ONLY_CLIENT);
    }

    /** Issues a certificate with at least one extension. */
    public Issued issue(String subject, Extension... extensions) throws IOException {
        return issue(subject, END, extensions);
    }

    /** The same with an expiry. */
    public Issued issue(String subject, Instant end, Extension... extensions) throws IOException {
        return issue(subject, START, end, extensions);
    }

    /** The same with the beginning of the validity. */
    public Issued issue(String subject, Instant start, Instant end, Extension... extensions) throws IOException {
        KeyPair own = newKeys();
        int serial = ++serials;
        String chain = certify(serial, subject, own, start, end, extensions) + (isIntermediate ? pem : "");
        return new Issued(
                serial,
                Files.writeString(directory.resolve(serial + ".pem"), chain),
                Files.writeString(
                        directory.resolve(serial + "-key.pem"),
                        pem("PRIVATE KEY", own.getPrivate().getEncoded())));
    }

    /** Returns the options of a node at 127.0.0.1 that trusts this CA. */
    public TlsOptions options(Issued node, @Nullable Path clients, @Nullable Path lists, boolean requiresCertificate) {
        return new TlsOptions(
                new CertificateSource.PemFiles(node.certificate(), node.key()),
                certificate(),
                Mode.REQUIRED,
                false,
                Duration.ofHours(1),
                "127.0.0.1",
                clients,
                lists,
                requiresCertificate,
                TlsPolicy.DEFAULT);
    }

    /** Returns a current revocation list as PEM. */
    public String revoking(int... revoked) {
        return revoking(END, revoked);
    }

    /** The same with an expiry. */
    String revoking(Instant expiry, int... revoked) {
        return pem("X509 CRL", revocationList(expiry, revoked));
    }

    /** Returns a revocation list as DER. */
    byte[] revocationList(Instant expiry, int... revoked) {
        List<byte[]> entries = new ArrayList<>();
        for (int serial : revoked) {
            entries.add(Der.sequence(Der.integer(serial), time(START)));
        }
        byte[] list = entries.isEmpty() ? new byte[0] : Der.sequence(entries.toArray(byte[][]::new));
        return signed(Der.sequence(Der.integer(1), ECDSA_WITH_SHA256, name(name), time(START), time(expiry), list));
    }

    private String certify(int serial, String subject, KeyPair its, Extension... extensions) {
        return certify(serial, subject, its, START, END, extensions);
    }

    private String certify(
            int serial, String subject, KeyPair its, Instant start, Instant end, Extension... extensions) {
        return pem(
                "CERTIFICATE",
                signed(Der.sequence(
                        element(0xa0, Der.integer(2)),
                        Der.integer(serial),
                        ECDSA_WITH_SHA256,
                        name(name),
                        Der.sequence(time(start), time(end)),
                        name(subject),
                        its.getPublic().getEncoded(),
                        element(
                                0xa3,
                                Der.sequence(Stream.of(extensions)
                                        .map(Extension::encoded)
                                        .toArray(byte[][]::new))))));
    }

    private byte[] signed(byte[] content) {
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(keys.getPrivate());
            signature.update(content);
            ByteArrayOutputStream bits = new ByteArrayOutputStream();
            bits.write(0); // the number of unused bits
            bits.writeBytes(signature.sign());
            return Der.sequence(content, ECDSA_WITH_SHA256, element(0x03, bits.toByteArray()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] element(int tag, byte[] content) {
        byte[] element = Der.octets(content);
        element[0] = (byte) tag;
        return element;
    }

    private static byte[] name(String commonName) {
        return new X500Principal(commonName.isEmpty() ? "" : "CN=" + commonName).getEncoded();
    }

    private static byte[] time(Instant time) {
        String text = DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'").format(time.atOffset(ZoneOffset.UTC));
        return element(0x18, text.getBytes(US_ASCII));
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + label
                + "-----\n";
    }
}
