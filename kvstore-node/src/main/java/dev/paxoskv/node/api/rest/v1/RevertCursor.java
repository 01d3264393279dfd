package dev.paxoskv.node.api.rest.v1;

import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.revert.Comparison;
import dev.paxoskv.node.revert.PagedRevert;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;

/**
 * The rest of a diff or of a revert as text. Like a {@link Cursor}, it is neither secret nor trusted. Its first byte differs
 * between the two, so that the cursor of a diff never starts writes.
 */
final class RevertCursor {
    private static final byte DIFF = 2;
    private static final byte REVERT = 3;
    private static final int GROWING = 1;
    private static final int LEASED = 2;

    private RevertCursor() {}

    static String of(Comparison rest) {
        return encode(DIFF, 0, rest);
    }

    static String of(PagedRevert rest) {
        return encode(REVERT, (rest.growing() ? GROWING : 0) | (rest.includeLeased() ? LEASED : 0), rest.plan());
    }

    static Comparison diff(String cursor) {
        return decode(DIFF, cursor).plan();
    }

    static PagedRevert revert(String cursor) {
        return decode(REVERT, cursor);
    }

    /** The next key begins with the prefix, so the length of the prefix is enough. */
    private static String encode(byte kind, int flags, Comparison rest) {
        byte[] bytes = ByteBuffer.allocate(2 + 2 * Long.BYTES + Integer.BYTES + rest.start().length)
                .put(kind)
                .put((byte) flags)
                .putLong(rest.older())
                .putLong(rest.newer())
                .putInt(rest.prefix().length)
                .put(rest.start())
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static PagedRevert decode(byte kind, String cursor) {
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getUrlDecoder().decode(cursor));
            byte found = in.get();
            byte flags = in.get();
            long older = in.getLong();
            long newer = in.getLong();
            int prefix = in.getInt();
            byte[] next = new byte[in.remaining()];
            in.get(next);
            if (found == kind && older >= 1 && newer >= older && prefix >= 0 && prefix <= next.length) {
                Comparison rest =
                        Comparison.of(older, newer, Arrays.copyOf(next, prefix)).from(next);
                return new PagedRevert(rest, (flags & GROWING) != 0, (flags & LEASED) != 0);
            }
        } catch (IllegalArgumentException | BufferUnderflowException _) {
            // reported below
        }
        throw Problem.invalid("invalid cursor; use the one of the last answer of this route");
    }
}
