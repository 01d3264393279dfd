package dev.paxoskv.node.server.service;

import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.command.RequestId;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A request that names its write in a client session, and whether it got the final result of that write. Thread-safe. */
public final class SessionAttempt {
    /** The header or metadata of the request. */
    public static final String ID = "X-KV-Once";

    /** The header or trailer with the {@link #result()}. */
    public static final String RESULT = "X-KV-Result";

    private final RequestId id;
    private volatile @Nullable String result;

    private SessionAttempt(RequestId id) {
        this.id = id;
    }

    /** Parses all values of {@link #ID} in a request. Returns null unless there is one, and it is valid. */
    public static @Nullable SessionAttempt parse(Iterable<String> values) {
        String[] parts = String.join(",", values).split("/", -1);
        if (parts.length != 3) {
            return null;
        }
        try {
            RequestId id = new RequestId(
                    HexFormat.fromHexDigitsToLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]));
            return id.isValid() ? new SessionAttempt(id) : null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /** {@code first} if this attempt has executed the write, {@code repeated} if an earlier one has, and null without a result. */
    public @Nullable String result() {
        return result;
    }

    RequestId id() {
        return id;
    }

    void answered(StoredReply reply) {
        result = reply.repeated() ? "repeated" : "first";
    }

    /** The id for a lease that the write grants: the same in each attempt. Readers of the key cannot derive the session from it. */
    long leaseId() {
        byte[] name = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.session())
                .putLong(id.sequence())
                .array();
        UUID hash = UUID.nameUUIDFromBytes(name);
        return Math.max(1, (hash.getMostSignificantBits() ^ hash.getLeastSignificantBits()) >>> 1);
    }
}
