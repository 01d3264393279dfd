package dev.paxoskv.node.data.storage.mvstore.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * Distinguishes a full disk from a broken one. Java reports both as {@link IOException}, with different texts that the
 * operating system may translate. So this class asks it for the translated text: Linux has a device that is always full.
 */
final class FullDisk {
    private static final Path ALWAYS_FULL = Path.of("/dev/full");
    private static final Set<String> TEXTS = texts();

    private FullDisk() {}

    /** Returns whether an operation failed because the volume, or this user's quota on it, has no space. */
    static boolean causes(IOException failure) {
        String message = failure.getMessage();
        return message != null && TEXTS.stream().anyMatch(message::endsWith);
    }

    private static Set<String> texts() {
        Set<String> texts = new HashSet<>(Set.of("No space left on device", "Disk quota exceeded"));
        try (FileChannel full = FileChannel.open(ALWAYS_FULL, StandardOpenOption.WRITE)) {
            full.write(ByteBuffer.allocate(1));
        } catch (IOException expected) {
            if (expected.getMessage() != null && !(expected instanceof java.nio.file.FileSystemException)) {
                texts.add(expected.getMessage());
            }
        }
        return Set.copyOf(texts);
    }
}
