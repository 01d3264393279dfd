package dev.paxoskv.node.data.snapshot.etcd;

import dev.paxoskv.node.data.snapshot.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** The SHA-256 that etcd's clients write behind a database. A file that has one is 32 bytes longer than whole blocks. */
final class Checksum {
    private static final int BLOCK_BYTES = 512;
    private static final int BUFFER_BYTES = 1 << 20;

    private Checksum() {}

    /**
     * Reads the whole file if it has a checksum.
     *
     * @return the checksum in hexadecimal digits; null if the file has none
     * @throws dev.paxoskv.node.data.snapshot.SnapshotException if it is wrong, or if the file ends in the middle of a block
     */
    static @Nullable String verify(FileChannel channel) throws IOException {
        long size = channel.size();
        if (size % BLOCK_BYTES == 0) {
            return null;
        }
        if (size % BLOCK_BYTES != Sha256.BYTES) {
            throw BoltFile.damaged("its size of " + size + " bytes is not one that etcd writes");
        }
        MessageDigest digest = Sha256.begin();
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        long end = size - Sha256.BYTES;
        for (long at = 0; at < end; at += buffer.limit()) {
            read(channel, buffer.clear().limit((int) Math.min(BUFFER_BYTES, end - at)), at);
            digest.update(buffer.flip());
        }
        byte[] computed = digest.digest();
        read(channel, buffer.clear().limit(Sha256.BYTES), end);
        if (!Arrays.equals(computed, Arrays.copyOf(buffer.array(), Sha256.BYTES))) {
            throw BoltFile.damaged("its SHA-256 does not match");
        }
        return HexFormat.of().formatHex(computed);
    }

    private static void read(FileChannel channel, ByteBuffer into, long position) throws IOException {
        if (!BoltFile.read(channel, into, position)) {
            throw BoltFile.damaged("it is cut short");
        }
    }
}
