package dev.paxoskv.node.platform.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the files of {@code /proc} and {@code /sys}. */
public final class ProcFiles {
    private ProcFiles() {}

    /**
     * Returns the text of a file.
     *
     * @throws IOException also if it is empty, because containers hide such a file by mounting {@code /dev/null} over it
     */
    public static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readAllBytes(), UTF_8);
            if (text.isEmpty()) {
                throw new IOException(file + " is empty");
            }
            return text;
        }
    }
}
