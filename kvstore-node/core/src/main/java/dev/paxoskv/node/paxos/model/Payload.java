package dev.paxoskv.node.paxos.model;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The encoded operation of a {@link Command}: a whole array, or a part of the entry that contains the command. The array is
 * not copied and must not be changed.
 */
public final class Payload {
    private final byte[] array;
    private final int offset;
    private final int size;

    /** Creates a payload that is a whole array. */
    public Payload(byte[] array) {
        this(array, 0, array.length);
    }

    /** Creates a payload that is a part of an array. */
    Payload(byte[] array, int offset, int size) {
        this.array = array;
        this.offset = offset;
        this.size = size;
    }

    /** The size in bytes. */
    public int size() {
        return size;
    }

    /** Returns a new buffer with the payload, which must not be changed. */
    public ByteBuffer bytes() {
        return ByteBuffer.wrap(array, offset, size);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Payload that
                && Arrays.equals(array, offset, offset + size, that.array, that.offset, that.offset + that.size);
    }

    @Override
    public int hashCode() {
        return bytes().hashCode();
    }
}
