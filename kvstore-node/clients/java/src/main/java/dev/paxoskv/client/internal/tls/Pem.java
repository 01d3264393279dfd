package dev.paxoskv.client.internal.tls;

import dev.paxoskv.client.internal.input.SmallFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates, private keys and revocation lists from PEM files. */
public final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

    private static final Pattern BEGIN = Pattern.compile("-----BEGIN [A-Z0-9 ]+-----");

    /** The ways in which Java rejects a certificate without a subject. It reports the cause only as text. */
    private static final Pattern NAMELESS = Pattern.compile("Empty (issuer|subject) DN|subject field is empty");

    private static final int MAX_BYTES = 16 << 20;

    private Pem() {}

    /** The content between a BEGIN line and its END line. */
    private record Block(String label, String text) {

        byte[] bytes(Path file) throws TlsException {
            try {
                return Base64.getMimeDecoder().decode(text);
            } catch (IllegalArgumentException damaged) {
                throw new TlsException("the " + label + " in " + file + " is damaged: " + damaged.getMessage());
            }
        }
    }

    /**
     * Returns all complete certificates of a file, in order.
     *
     * @throws TlsException if it cannot be read or contains none
     */
    public static List<X509Certificate> certificates(Path file) throws TlsException {
        return certificates(file, ignored -> {});
    }

    /** The same, and reports a truncated block. */
    public static List<X509Certificate> certificates(Path file, Consumer<String> truncated) throws TlsException {
        return certificates(content(file), file, truncated);
    }

    /** The same for the content that a file will have. */
    public static List<X509Certificate> certificates(byte[] content, Path file, Consumer<String> truncated)
            throws TlsException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks(content, file, truncated)) {
            if (block.label().equals("CERTIFICATE")) {
                certificates.add(certificate(block.bytes(file), file));
            }
        }
        if (certificates.isEmpty()) {
            throw new TlsException(file + " has no certificate: expected PEM with a line -----BEGIN CERTIFICATE-----");
        }
        return List.copyOf(certificates);
    }

    /**
     * Reads a file again. A truncated file may be in the middle of a write, so it must not change the certificates.
     *
     * @throws TlsException if it cannot be read, or would change them although it is truncated
     */
    public static List<X509Certificate> reload(Path file, List<X509Certificate> current) throws TlsException {
        List<String> truncated = new ArrayList<>();
        List<X509Certificate> next = certificates(file, truncated::add);
        if (!truncated.isEmpty() && !next.equals(current)) {
            throw new TlsException(truncated.get(0));
        }
        return next;
    }

    private static X509Certificate certificate(byte[] der, Path file) throws TlsException {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
        } catch (CertificateException damaged) {
            if (NAMELESS.matcher(String.valueOf(damaged.getMessage())).find()) {
                throw new TlsException("a certificate in " + file + " or its issuer has no subject, which Java"
                        + " requires: issue both with a common name (commonName in cert-manager)");
            }
            throw new TlsException("a certificate in " + file + " is damaged: " + damaged.getMessage());
        }
    }

    /**
     * Returns all revocation lists of a file. It may also contain a single list as DER, which is the format for etcd.
     *
     * @throws TlsException if it cannot be read or contains none
     */
    public static List<X509CRL> revocationLists(Path file) throws TlsException {
        byte[] content = content(file);
        List<X509CRL> lists = new ArrayList<>();
        List<String> truncated = new ArrayList<>();
        for (Block block : blocks(content, file, truncated::add)) {
            if (block.label().equals("X509 CRL")) {
                lists.add(revocationList(block.bytes(file), file));
            }
        }
        if (!truncated.isEmpty()) {
            throw new TlsException(truncated.get(0));
        }
        return lists.isEmpty() ? List.of(revocationList(content, file)) : List.copyOf(lists);
    }

    private static X509CRL revocationList(byte[] der, Path file) throws TlsException {
        ByteArrayInputStream in = new ByteArrayInputStream(der);
        try {
            X509CRL list = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(in);
            if (in.available() == 0) { // otherwise, a second list would be ignored
                return list;
            }
            throw new TlsException(file + " has more data after a revocation list: use PEM for several lists");
        } catch (GeneralSecurityException damaged) {
            throw new TlsException(file + " has no valid revocation list: expected DER, or PEM with a line"
                    + " -----BEGIN X509 CRL-----");
        }
    }

    /**
     * Returns the public key of a file, or that of its first certificate.
     *
     * @throws TlsException if it has neither
     */
    public static PublicKey publicKey(Path file) throws TlsException {
        for (Block block : blocks(content(file), file, ignored -> {})) {
            if (block.label().equals("PUBLIC KEY")) {
                return decodePublic(block.bytes(file), file);
            }
        }
        return certificates(file).get(0).getPublicKey();
    }

    private static PublicKey decodePublic(byte[] encoded, Path file) throws TlsException {
        for (String algorithm : List.of("RSA", "EC", "EdDSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePublic(new X509EncodedKeySpec(encoded));
            } catch (GeneralSecurityException other) {
                // the next algorithm may fit
            }
        }
        throw new TlsException(file + " has no public key for RSA, ECDSA or EdDSA");
    }

    /**
     * Returns the private key of a file: PKCS #8, or the older formats for RSA and EC keys.
     *
     * @param certified the matching public key, which determines the algorithm
     * @throws TlsException if it cannot be read, is encrypted or has another algorithm
     */
    public static PrivateKey key(Path file, PublicKey certified) throws TlsException {
        return key(content(file), file, certified);
    }

    /** The same for the content that a file will have. */
    public static PrivateKey key(byte[] content, Path file, PublicKey certified) throws TlsException {
        for (Block block : blocks(content, file, ignored -> {})) {
            if (block.label().endsWith("PRIVATE KEY")) {
                if (block.label().startsWith("ENCRYPTED") || block.text().contains("ENCRYPTED")) {
                    throw new TlsException(
                            "the private key in " + file + " is encrypted: decrypt it, and protect the file instead");
                }
                byte[] bytes = block.bytes(file);
                return decode(block.label().equals("PRIVATE KEY") ? bytes : pkcs8(bytes, certified), certified, file);
            }
        }
        throw new TlsException(file + " has no private key: expected PEM with a line -----BEGIN PRIVATE KEY-----");
    }

    private static PrivateKey decode(byte[] pkcs8, PublicKey certified, Path file) throws TlsException {
        String algorithm = certified.getAlgorithm();
        try {
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException unusable) {
            throw new TlsException(file + " has no usable private key for a certificate with an " + algorithm + " key: "
                    + unusable.getMessage());
        }
    }

    /** The older formats lack the parameters of the algorithm; the certificate has them. */
    private static byte[] pkcs8(byte[] key, PublicKey certified) {
        byte[] algorithm = Der.firstOf(certified.getEncoded());
        return Der.sequence(Der.integer(0), algorithm, Der.octets(key));
    }

    private static List<Block> blocks(byte[] content, Path file, Consumer<String> truncated) throws TlsException {
        List<Block> blocks = new ArrayList<>();
        String text = text(content);
        Matcher matcher = BLOCK.matcher(text);
        while (matcher.find()) {
            blocks.add(new Block(matcher.group(1), matcher.group(2)));
        }
        if (BEGIN.matcher(text).results().count() != blocks.size()) {
            String problem = file + " is incomplete: a BEGIN line has no END line";
            if (blocks.isEmpty()) {
                throw new TlsException(problem);
            }
            truncated.accept(problem + "; complete or remove that block");
        }
        return blocks;
    }

    /** The blocks are ASCII, so they are the same in each encoding without its zero bytes. Other text is ignored. */
    private static String text(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1).replace("\0", "");
    }

    private static byte[] content(Path file) throws TlsException {
        byte[] content = start(file);
        if (content.length > MAX_BYTES) {
            throw new TlsException(file + " is larger than the limit of 16 MiB");
        }
        return content;
    }

    private static byte[] start(Path file) throws TlsException {
        try {
            return SmallFiles.read(file, MAX_BYTES + 1);
        } catch (NoSuchFileException missing) {
            throw new TlsException(file + " does not exist");
        } catch (AccessDeniedException denied) {
            throw new TlsException(file + " cannot be read: permission denied");
        } catch (IOException unreadable) {
            throw new TlsException(file + " cannot be read: " + unreadable.getMessage());
        }
    }
}
