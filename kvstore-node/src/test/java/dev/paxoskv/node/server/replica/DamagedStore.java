package dev.paxoskv.node.server.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Flips bits in the store file of a member. */
public final class DamagedStore {
    /** State blocks have at least five numbers between a key and its value. The log has fewer bytes there. */
    private static final int MIN_BETWEEN = 5;

    private static final int MAX_BETWEEN = 12;

    private DamagedStore() {}

    /** Flips one bit of a value in the state, in each copy of its block that the file holds. */
    public static void flipBit(Path directory, String key, byte[] value) {
        Path file = directory.resolve("paxoskv.mv");
        try (RandomAccessFile store = new RandomAccessFile(file.toFile(), "rw")) {
            byte[] content = Files.readAllBytes(file);
            byte[] searched = key.getBytes(UTF_8);
            int flipped = 0;
            for (int at = 0; at < content.length - searched.length - MAX_BETWEEN - value.length; at++) {
                int keyEnd = at + searched.length;
                if (content[at] == searched[0] && Arrays.equals(content, at, keyEnd, searched, 0, searched.length)) {
                    int start = startOf(value, content, keyEnd);
                    if (start >= 0) {
                        store.seek(start + value.length / 2);
                        store.write(content[start + value.length / 2] ^ 0x10);
                        flipped++;
                    }
                }
            }
            if (flipped == 0) {
                throw new AssertionError(key + " is not in " + file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Flips one bit in each copy of the head of a block. The head has the size of the value instead of the value. */
    static void flipBitInHead(Path directory, String key, int valueBytes) {
        flipBit(
                directory,
                key,
                ByteBuffer.allocate(Integer.BYTES).putInt(valueBytes).array());
    }

    private static int startOf(byte[] value, byte[] content, int keyEnd) {
        for (int between = MIN_BETWEEN; between <= MAX_BETWEEN; between++) {
            int start = keyEnd + between;
            if (Arrays.equals(content, start, start + value.length, value, 0, value.length)) {
                return start;
            }
        }
        return -1;
    }
}
