package dev.paxoskv.node.tls;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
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
            return List.of(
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
}
