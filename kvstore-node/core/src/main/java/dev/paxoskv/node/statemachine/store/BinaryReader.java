package dev.paxoskv.node.statemachine.store;

import java.nio.ByteBuffer;

/** Reads the output of {@link BinaryWriter}. Anything else causes an {@link IllegalStateException}: the store is damaged. */
public final class BinaryReader {

    private final ByteBuffer bytes;
    private final String what;

    /**
     * Creates a reader.
     *
     * @param what the name of the source in messages
     */
    public BinaryReader(byte[] bytes, String what) {
        this.bytes = ByteBuffer.wrap(bytes);
        this.what = what;
    }

    public int getByte() {
        require(1);
        return bytes.get() & 0xff;
    }

    public long getFixed() {
        require(Long.BYTES);
        return bytes.getLong();
    }

    public long getVarint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = getByte();
            value |= (next & 0x7fL) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw damaged("a number has no end");
    }

    public byte[] getBytes() {
        int length = getCount();
        byte[] value = new byte[length];
        bytes.get(value);
        return value;
    }

    /** Reads the number of elements that follow, each of at least one byte. */
    public int getCount() {
        long count = getVarint();
        if (count < 0 || count > bytes.remaining()) {
            throw damaged("a length of " + count + " with " + bytes.remaining() + " bytes left");
        }
        return (int) count;
    }

    public void requireEnd() {
        if (bytes.hasRemaining()) {
            throw damaged(bytes.remaining() + " bytes too many");
        }
    }

    public IllegalStateException damaged(String how) {
        return new IllegalStateException("cannot read the stored " + what + " (" + how
                + "): the data directory is damaged, or was written by a newer version");
    }

    private void require(int count) {
        if (bytes.remaining() < count) {
            throw damaged("it is too short");
        }
    }
}
