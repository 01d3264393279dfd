package dev.paxoskv.node.service;

import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.command.RequestId;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A request that names its write in a client session, and whether it got the final result of that write. Thread-safe. */
public final class SessionAttempt {
    /** The header or metadata of the request. */
    public static final String ID = "X-KV-Once";

    /** The header or trailer with the {@link #result()}. */
    public static final String RESULT = "X-KV-Result";

    private static final Pattern FORM = Pattern.compile("([0-9a-fA-F]{1,16})/([0-9]{1,18})/([0-9]{1,18})");

    private final RequestId id;
    private volatile @Nullable String result;

    private SessionAttempt(RequestId id) {
        this.id = id;
    }

    /** Parses all values of {@link #ID} in a request. Returns null unless there is one, and it is valid. */
    public static @Nullable SessionAttempt parse(Iterable<String> values) {
        Matcher parts = FORM.matcher(String.join(",", values));
        if (parts.matches()) {
            RequestId id = new RequestId(
                    Long.parseUnsignedLong(parts.group(1), 16),
                    Long.parseLong(parts.group(2)),
                    Long.parseLong(parts.group(3)));
            if (id.isValid()) {
                return new SessionAttempt(id);
            }
        }
        return null;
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
