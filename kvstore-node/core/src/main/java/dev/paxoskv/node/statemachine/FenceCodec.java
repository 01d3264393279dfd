package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;

/** The id of the {@link Fence} in bytes, before the rest of the saved state. Without a fence, only the rest is stored. */
final class FenceCodec {
    /** The first byte; the rest uses other ones. */
    private static final int WITH_FENCE = 32;

    /** The id or 0, and the bytes that follow it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Decoded(long id, byte[] others) {
        /** Encodes the same fence with other bytes. */
        byte[] with(byte[] changed) {
            return id == 0 ? changed : head(id).putBytes(changed).toBytes();
        }
    }

    private FenceCodec() {}

    static BinaryWriter encode(long id, BinaryWriter others) {
        return id == 0 ? others : head(id).putBytesOf(others);
    }

    private static BinaryWriter head(long id) {
        return new BinaryWriter().putByte(WITH_FENCE).putFixed(id);
    }

    static Decoded decode(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != WITH_FENCE) {
            return new Decoded(0, bytes);
        }
        BinaryReader in = new BinaryReader(bytes, "fence");
        in.getByte();
        Decoded decoded = new Decoded(in.getFixed(), in.getBytes());
        in.requireEnd();
        return decoded;
    }
}
