package dev.paxoskv.node.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import org.jspecify.annotations.Nullable;

/**
 * The differences that a diff shows and a revert undoes.
 *
 * @param oneKey whether the prefix is the whole key
 * @param onlyDeleted whether only keys that are missing in the newer state count
 * @param lastUndone only the changes up to this revision count; {@link #ALL} for those up to the newer state
 * @param author only the changes of this user count; null for those of anybody
 */
public record Selection(
        byte[] prefix,
        boolean oneKey,
        boolean onlyDeleted,
        long lastUndone,
        @Nullable String author) {
    public static final long ALL = Long.MAX_VALUE;

    /** Selects all differences below a prefix. */
    public static Selection below(byte[] prefix) {
        return new Selection(prefix, false, false, ALL, null);
    }

    /** The first key of the range. */
    public byte[] start() {
        return prefix.length == 0 ? new byte[1] : prefix;
    }

    /** The end of the range, as a range request takes it. */
    public byte[] end() {
        return oneKey ? Keys.successor(prefix) : Keys.prefixEnd(prefix);
    }

    public KeyRange range() {
        return KeyRange.of(start(), end());
    }

    /** Whether some changes after the older state do not count, so that a revert keeps them. */
    public boolean isPartial() {
        return lastUndone != ALL || author != null;
    }

    /** Whether a change after the older state counts. */
    public boolean undoes(Origin change) {
        return change.revision() <= lastUndone
                && (author == null || author.equals(change.author().user()));
    }

    /** Whether all deletions between the states are undone, each with the last value of its key. Two states do not show that. */
    public boolean followsDeletions() {
        return onlyDeleted && !isPartial();
    }

    /** Names one of the selected keys, for messages. */
    public String describe() {
        String name = '"' + new String(prefix, UTF_8) + '"';
        return oneKey ? "the key " + name : prefix.length == 0 ? "a key" : "a key with the prefix " + name;
    }

    /** Whether a difference in the range is of a selected kind. */
    public boolean admits(Difference difference) {
        return !onlyDeleted || difference.kind() == Difference.Kind.DELETED;
    }
}
