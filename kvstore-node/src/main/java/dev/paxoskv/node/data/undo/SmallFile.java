package dev.paxoskv.node.data.undo;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** A file of the undo history that is replaced as a whole: the id of its cluster, its content, and a CRC-32C of both. */
record SmallFile(Disk disk, String name, long cluster) {
    private static final int MOST_BYTES = 1 << 20;
    private static final int FRAME_BYTES = Long.BYTES + Integer.BYTES;

    /**
     * Empty if it is missing, or of another cluster.
     *
     * @throws DamagedSegmentException if it is damaged
     */
    Optional<byte[]> read() throws IOException {
        if (!disk.list().contains(name)) {
            return Optional.empty();
        }
        try (Disk.File file = disk.open(name, Disk.Access.READ)) {
            ByteBuffer all = ByteBuffer.allocate((int) Math.min(MOST_BYTES, file.size()));
            file.read(all, 0);
            int end = all.capacity() - Integer.BYTES;
            if (all.capacity() < FRAME_BYTES || all.getInt(end) != Block.checksum(all.array(), end)) {
                throw new DamagedSegmentException(disk.path(name), "its checksum is wrong");
            }
            return all.getLong(0) == cluster
                    ? Optional.of(Arrays.copyOfRange(all.array(), Long.BYTES, end))
                    : Optional.empty();
        }
    }

    /** Replaces the file durably. */
    void write(byte[] content) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(FRAME_BYTES + content.length)
                .putLong(cluster)
                .put(content);
        all.putInt(Block.checksum(all.array(), all.position()));
        try (PartFile part = new PartFile(disk, name.hashCode())) {
            part.append(all.array(), all.capacity());
            part.finish(name);
        }
    }
}
