package dev.paxoskv.node.server.api.rest.v1;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.undo.ChangeList;
import dev.paxoskv.node.undo.Comparison;
import dev.paxoskv.node.undo.Gathered;
import dev.paxoskv.node.undo.PagedRevert;
import dev.paxoskv.node.undo.PagedRevert.Pass;
import dev.paxoskv.node.undo.PlanSize;
import dev.paxoskv.node.undo.Selection;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * The rest of a diff or of a revert as text. Like a {@link ListCursor}, it is neither secret nor trusted. Its first byte differs
 * between the two, so that the cursor of a diff never starts writes.
 */
final class RevertCursor {
    private static final byte DIFF = 2;
    private static final byte REVERT = 3;
    /** Added to the kind of a narrowed selection. A member of a release that would ignore its flags rejects the cursor. */
    private static final byte NARROWED = 16;
    /** The same for a cursor that has gathered steps, or has written them. Without steps, such a member can go on. */
    private static final byte WITH_STEPS = 32;

    /** The same for a selection with an author or several revisions, which follow the length of the prefix. */
    private static final byte FILTERED = 64;

    private static final byte CHANGES = 4;
    private static final int MARK_BYTES = Long.BYTES + Integer.BYTES;

    private static final int GROWING = 1;
    private static final int LEASED = 2;
    private static final int ONE_KEY = 4;
    private static final int ONLY_DELETED = 8;
    private static final int ONE_REVISION = 16;
    private static final int GATHERING = 32;
    private static final int OTHERS = 64;

    private RevertCursor() {}

    static String ofDiff(PagedRevert rest) {
        return encode(DIFF, rest);
    }

    static String of(PagedRevert rest) {
        return encode(REVERT, rest);
    }

    /** A list of changes has a selection too, and its position takes the place of the two revisions. */
    static String of(ChangeList rest) {
        return encode(
                CHANGES,
                PagedRevert.of(
                        Comparison.of(rest.revision(), rest.revision() + rest.subRevision(), rest.selection()), false));
    }

    static ChangeList changes(String cursor) {
        Comparison position = decode(CHANGES, cursor).plan();
        return new ChangeList(
                position.selection(),
                position.older(),
                Math.clamp(position.newer() - position.older(), 0, Integer.MAX_VALUE));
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
        boolean isOneRevision = keys.author() == null && keys.lastUndone() == rest.older() + 1;
        byte[] filter = keys.isPartial() && !isOneRevision ? filterOf(keys) : new byte[0];
        int narrowing = (keys.oneKey() ? ONE_KEY : 0)
                | (keys.onlyDeleted() ? ONLY_DELETED : 0)
                | (isOneRevision ? ONE_REVISION : 0);
        Gathered gathered = revert.gathered();
        int pass = switch (revert.pass()) {
            case GATHER -> GATHERING;
            case REPORT -> GATHERING | GROWING;
            case FREE -> 0;
            case GROW -> GROWING;
        };
        int flags = narrowing | pass | (revert.includeLeased() ? LEASED : 0) | (gathered.hasOthers() ? OTHERS : 0);
        boolean withSteps = gathered.size().steps() > 0 || revert.pass() == Pass.REPORT;
        byte[] steps = withSteps ? bytesOf(gathered) : new byte[0];
        byte[] bytes = ByteBuffer.allocate(
                        2 + 2 * Long.BYTES + Integer.BYTES + filter.length + steps.length + rest.start().length)
                .put((byte) (kind
                        | (narrowing == 0 ? 0 : NARROWED)
                        | (withSteps ? WITH_STEPS : 0)
                        | (filter.length == 0 ? 0 : FILTERED)))
                .put((byte) flags)
                .putLong(rest.older())
                .putLong(rest.newer())
                .putInt(keys.prefix().length)
                .put(filter)
                .put(steps)
                .put(rest.start())
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] filterOf(Selection keys) {
        byte[] author = Objects.requireNonNullElse(keys.author(), "").getBytes(UTF_8);
        return ByteBuffer.allocate(Long.BYTES + Short.BYTES + author.length)
                .putLong(keys.lastUndone())
                .putShort((short) author.length)
                .put(author)
                .array();
    }

    private static byte[] bytesOf(Gathered gathered) {
        ByteBuffer out = ByteBuffer.allocate(
                        2 + Integer.BYTES + MARK_BYTES * gathered.marks().size())
                .put((byte) gathered.size().steps())
                .putInt((int) gathered.size().bytes())
                .put((byte) gathered.marks().size());
        gathered.marks().forEach(mark -> out.putLong(mark.revision()).putInt(mark.keyHash()));
        return out.array();
    }

    private static Gathered gathered(ByteBuffer in, long older, long newer, boolean hasOthers) {
        PlanSize size = new PlanSize(Byte.toUnsignedInt(in.get()), Integer.toUnsignedLong(in.getInt()));
        List<Gathered.Mark> marks = new ArrayList<>();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            marks.add(new Gathered.Mark(in.getLong(), in.getInt()));
        }
        if (marks.size() > size.steps()
                || marks.stream().anyMatch(mark -> mark.revision() <= older || mark.revision() > newer)) {
            throw new IllegalArgumentException("the marks are not of this plan");
        }
        return new Gathered(size, marks, hasOthers);
    }

    private static Pass pass(byte flags) {
        if ((flags & GATHERING) != 0) {
            return (flags & GROWING) != 0 ? Pass.REPORT : Pass.GATHER;
        }
        return (flags & GROWING) != 0 ? Pass.GROW : Pass.FREE;
    }

    private static PagedRevert decode(byte kind, String cursor) {
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getUrlDecoder().decode(cursor));
            byte first = in.get();
            int found = first & ~(NARROWED | WITH_STEPS | FILTERED);
            byte flags = in.get();
            long older = in.getLong();
            long newer = in.getLong();
            int prefix = in.getInt();
            boolean isFiltered = (first & FILTERED) != 0;
            long lastUndone = isFiltered ? in.getLong() : (flags & ONE_REVISION) != 0 ? older + 1 : Selection.ALL;
            byte[] author = new byte[isFiltered ? Short.toUnsignedInt(in.getShort()) : 0];
            in.get(author);
            boolean hasOthers = (flags & OTHERS) != 0;
            Gathered gathered = (first & WITH_STEPS) != 0
                    ? gathered(in, older, newer, hasOthers)
                    : new Gathered(PlanSize.EMPTY, List.of(), hasOthers);
            byte[] next = new byte[in.remaining()];
            in.get(next);
            if (found == kind && older >= 1 && newer >= older && prefix >= 0 && prefix <= next.length) {
                Selection keys = new Selection(
                        Arrays.copyOf(next, prefix),
                        (flags & ONE_KEY) != 0,
                        (flags & ONLY_DELETED) != 0,
                        lastUndone,
                        author.length == 0 ? null : new String(author, UTF_8));
                Comparison rest = Comparison.of(older, newer, keys).from(next);
                return new PagedRevert(rest, pass(flags), (flags & LEASED) != 0, gathered);
            }
        } catch (IllegalArgumentException | BufferUnderflowException _) {
            // reported below
        }
        throw Problem.invalid("invalid cursor; use the one of the last answer of this route");
    }
}
