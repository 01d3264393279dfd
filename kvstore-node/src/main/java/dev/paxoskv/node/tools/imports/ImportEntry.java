package dev.paxoskv.node.tools.imports;

import java.nio.ByteBuffer;

/**
 * A key and its value of an export.
 *
 * @param key the bytes of the key
 * @param value the bytes of the value
 */
public record ImportEntry(ByteBuffer key, ByteBuffer value) {

    public int size() {
        return key.remaining() + value.remaining();
    }

    /** Returns a copy of the key. */
    public byte[] keyBytes() {
        return copy(key);
    }

    /** Returns a copy of the value. */
    public byte[] valueBytes() {
        return copy(value);
    }

    private static byte[] copy(ByteBuffer content) {
        byte[] bytes = new byte[content.remaining()];
        content.duplicate().get(bytes);
        return bytes;
    }
}
