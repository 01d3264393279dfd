package dev.paxoskv.node.statemachine.store;

import java.nio.ByteBuffer;

/**
 * A version whose value is still a part of a larger array, such as the frame of a snapshot.
 *
 * @param numbers the version with an empty value
 * @param value its remaining bytes are the value; do not move it
 */
public record BorrowedVersion(byte[] key, Version numbers, ByteBuffer value) {

    /** Returns the version with a copy of its value. */
    public Version copy() {
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        return new Version(
                numbers.modRevision(),
                numbers.subRevision(),
                numbers.createRevision(),
                numbers.version(),
                numbers.lease(),
                bytes);
    }
}
