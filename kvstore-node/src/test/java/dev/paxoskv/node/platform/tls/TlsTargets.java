package dev.paxoskv.node.platform.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/** Fuzz targets for PEM files. */
public final class TlsTargets {
    private TlsTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        try {
            Path file = Files.createTempFile("fuzzed", ".pem");
            file.toFile().deleteOnExit();
            PublicKey certified = Pem.certificates(TestCertificates.NODE.certificate())
                    .getFirst()
                    .getPublicKey();
            Path revoked = Path.of("src/test/resources/fuzzing/sample.crl");
            return List.of(
                    new FuzzTarget(
                            "client PEM, revocation lists",
                            List.of(Files.readAllBytes(revoked), der(revoked)),
                            Set.of(TlsException.class),
                            input -> Pem.revocationLists(Files.write(file, input))),
                    block(
                            "CERTIFICATE",
                            List.of(der(TestCertificates.NODE.certificate())),
                            pem -> Pem.certificates(pem, file, _ -> {})
                                    .forEach(certificate -> CertificateHosts.include(certificate, "localhost"))),
                    block("PUBLIC KEY", List.of(certified.getEncoded()), pem -> Pem.publicKey(Files.write(file, pem))),
                    block(
                            "PRIVATE KEY",
                            List.of(der(TestCertificates.NODE.key())),
                            pem -> Pem.key(pem, file, certified)),
                    block("EC PRIVATE KEY", List.of(), pem -> Pem.key(pem, file, certified)),
                    new FuzzTarget(
                            "certificates",
                            List.of(Files.readAllBytes(TestCertificates.NODE.certificate())),
                            Set.of(TlsException.class),
                            input -> Pem.certificates(Files.write(file, input))
                                    .forEach(certificate -> CertificateHosts.include(certificate, "127.0.0.1"))),
                    new FuzzTarget(
                            "private key",
                            List.of(Files.readAllBytes(TestCertificates.NODE.key())),
                            Set.of(TlsException.class),
                            input -> Pem.key(Files.write(file, input), certified)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The fuzzer changes the content of a block, which it would rarely reach through base64. */
    private static FuzzTarget block(String label, List<byte[]> samples, FuzzTarget.Parser parser) {
        return new FuzzTarget("client PEM, " + label, samples, Set.of(TlsException.class), der -> {
            String content = Base64.getMimeEncoder().encodeToString(der);
            parser.parse("-----BEGIN %s-----\n%s\n-----END %s-----\n"
                    .formatted(label, content, label)
                    .getBytes(UTF_8));
        });
    }

    private static byte[] der(Path pem) throws IOException {
        return Base64.getMimeDecoder().decode(Files.readString(pem).split("-----", -1)[2]);
    }
}
