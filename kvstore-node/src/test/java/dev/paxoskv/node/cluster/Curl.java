package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** The installed curl, which trusts the test certificates. It speaks each version of HTTP, also over Unix sockets. */
public final class Curl {
    private Curl() {}

    /** Returns the body, a space, and the status, which is 000 without a response. */
    public static String ask(String... arguments) {
        List<String> command =
                new ArrayList<>(List.of("curl", "-s", "--noproxy", "*", "-m", "60", "-w", " %{http_code}"));
        command.addAll(List.of("--cacert", TestCertificates.NODE.authority().toString()));
        command.addAll(List.of(arguments));
        try (InputStream output = new ProcessBuilder(command).start().getInputStream()) {
            return new String(output.readAllBytes(), ISO_8859_1);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
