package dev.paxoskv.client.internal.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads files that are read again from time to time, such as certificates. A pipe, as in {@code --cacert <(command)}, would
 * then be empty or block, so the process remembers its content. Thread-safe.
 */
public final class SmallFiles {
    private static final int MOST_PIPES = 32;
    private static final Map<Pipe, byte[]> PIPES = new LinkedHashMap<>();

    /** A path such as {@code /dev/fd/63} can name another pipe later. */
    private record Pipe(Path path, @Nullable Object identity) {}

    private SmallFiles() {}

    /** Returns the first bytes of a file. */
    public static byte[] read(Path file, int maxBytes) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return attributes.isOther() ? once(new Pipe(file, attributes.fileKey()), maxBytes) : start(file, maxBytes);
    }

    private static synchronized byte[] once(Pipe pipe, int maxBytes) throws IOException {
        byte[] content = PIPES.get(pipe);
        if (content == null) {
            content = start(pipe.path(), maxBytes);
            if (PIPES.size() == MOST_PIPES) {
                PIPES.remove(PIPES.keySet().iterator().next());
            }
            PIPES.put(pipe, content);
        }
        return content.clone();
    }

    private static byte[] start(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(maxBytes);
        }
    }
}
