package dev.paxoskv.node.data.snapshot;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Bytes that consist of slices of several arrays. They reach the network without a large array, for which the native
 * executable would map new memory each time.
 *
 * @param slices buffers with arrays; shared, so neither change nor move them
 */
public record Rope(List<ByteBuffer> slices) {
    static Rope of(byte[] bytes) {
        return new Rope(List.of(ByteBuffer.wrap(bytes)));
    }

    /** The number of bytes. */
    public int size() {
        int size = 0;
        for (ByteBuffer slice : slices) {
            size = Math.addExact(size, slice.remaining());
        }
        return size;
    }

    /** Returns a copy in one array. */
    public byte[] toArray() {
        ByteBuffer all = ByteBuffer.allocate(size());
        slices.forEach(slice -> all.put(slice.duplicate()));
        return all.array();
    }
}
