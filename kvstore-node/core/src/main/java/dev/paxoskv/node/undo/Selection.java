package dev.paxoskv.node.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.store.Keys;

/**
 * The differences that a diff shows and a revert undoes.
 *
 * @param oneKey whether the prefix is the whole key
 * @param onlyDeleted whether only keys that are missing in the newer state count
 * @param oneRevision whether only the keys count that the revision right after the older state has changed
 */
public record Selection(byte[] prefix, boolean oneKey, boolean onlyDeleted, boolean oneRevision) {

    /** Selects all differences below a prefix. */
    public static Selection below(byte[] prefix) {
        return new Selection(prefix, false, false, false);
    }

    /** The first key of the range. */
    public byte[] start() {
        return prefix.length == 0 ? new byte[1] : prefix;
    }

    /** The end of the range, as a range request takes it. */
    public byte[] end() {
        return oneKey ? Keys.successor(prefix) : Keys.prefixEnd(prefix);
    }

    /** Whether all deletions between the states are undone, each with the last value of its key. Two states do not show that. */
    public boolean followsDeletions() {
        return onlyDeleted && !oneRevision;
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
