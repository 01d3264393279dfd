package dev.paxoskv.node.main.aot;

import dev.paxoskv.node.platform.tls.LocalAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Creates a certificate for the nodes and clients that train the AOT cache, so that the cache covers TLS. */
public final class TrainingCertificate {
    private TrainingCertificate() {}

    /** Writes {@code ca.pem}, {@code node.pem} and {@code node.key} to the directory that the only argument names. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        try (LocalAuthority authority = new LocalAuthority("training-ca")) {
            authority.writeCertificate(directory.resolve("ca.pem"));
            authority.issue(
                    new LocalAuthority.Subject("training", List.of("127.0.0.1"), -1, 3),
                    directory.resolve("node.pem"),
                    directory.resolve("node.key"));
        }
    }
}
