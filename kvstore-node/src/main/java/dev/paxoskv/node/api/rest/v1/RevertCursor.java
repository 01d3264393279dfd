package dev.paxoskv.node.api.rest.v1;

import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.revert.Comparison;
import dev.paxoskv.node.revert.PagedRevert;
import dev.paxoskv.node.revert.Selection;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;

/**
 * The rest of a diff or of a revert as text. Like a {@link ListCursor}, it is neither secret nor trusted. Its first byte differs
 * between the two, so that the cursor of a diff never starts writes.
 */
final class RevertCursor {
    private static final byte DIFF = 2;
    private static final byte REVERT = 3;
    /** Added to the kind of a narrowed selection. A member of a release that would ignore its flags rejects the cursor. */
    private static final byte NARROWED = 16;

    private static final int GROWING = 1;
    private static final int LEASED = 2;
    private static final int ONE_KEY = 4;
    private static final int ONLY_DELETED = 8;
    private static final int ONE_REVISION = 16;

    private RevertCursor() {}

    static String ofDiff(PagedRevert rest) {
        return encode(DIFF, rest);
    }

    static String of(PagedRevert rest) {
        return encode(REVERT, rest);
    }

    static PagedRevert diff(String cursor) {
        return decode(DIFF, cursor);
    }

    static PagedRevert revert(String cursor) {
        return decode(REVERT, cursor);
    }

    /** The next key begins with the prefix, so the length of the prefix is enough. */
    private static String encode(byte kind, PagedRevert revert) {
        Comparison rest = revert.plan();
        Selection keys = rest.selection();
        int narrowing = (keys.oneKey() ? ONE_KEY : 0)
                | (keys.onlyDeleted() ? ONLY_DELETED : 0)
                | (keys.oneRevision() ? ONE_REVISION : 0);
        int flags = narrowing | (revert.growing() ? GROWING : 0) | (revert.includeLeased() ? LEASED : 0);
        byte[] bytes = ByteBuffer.allocate(2 + 2 * Long.BYTES + Integer.BYTES + rest.start().length)
                .put((byte) (narrowing == 0 ? kind : kind | NARROWED))
                .put((byte) flags)
                .putLong(rest.older())
                .putLong(rest.newer())
                .putInt(keys.prefix().length)
                .put(rest.start())
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static PagedRevert decode(byte kind, String cursor) {
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getUrlDecoder().decode(cursor));
            int found = in.get() & ~NARROWED;
            byte flags = in.get();
            long older = in.getLong();
            long newer = in.getLong();
            int prefix = in.getInt();
            byte[] next = new byte[in.remaining()];
            in.get(next);
            if (found == kind && older >= 1 && newer >= older && prefix >= 0 && prefix <= next.length) {
                Selection keys = new Selection(
                        Arrays.copyOf(next, prefix),
                        (flags & ONE_KEY) != 0,
                        (flags & ONLY_DELETED) != 0,
                        (flags & ONE_REVISION) != 0);
                Comparison rest = Comparison.of(older, newer, keys).from(next);
                return new PagedRevert(rest, (flags & GROWING) != 0, (flags & LEASED) != 0);
            }
        } catch (IllegalArgumentException | BufferUnderflowException _) {
            // reported below
        }
        throw Problem.invalid("invalid cursor; use the one of the last answer of this route");
    }
}
