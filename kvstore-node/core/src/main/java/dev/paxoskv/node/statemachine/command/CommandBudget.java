package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;

/** The remaining limits of a command or read: the size of its reply, the keys and values to examine, and the values to copy. */
public final class CommandBudget {

    private long bytes;
    private long keys;
    private long values;
    private long copies;
    private final long mostForHistory;

    /**
     * Creates a budget.
     *
     * @param bytes the size of the reply
     * @param keys the number of keys to examine
     * @param values the size of the stored values to examine; {@link Long#MAX_VALUE} for no limit
     * @param copies the size of the stored values that the command may write again
     * @param mostForHistory how many of them one range at an older revision takes at most, in addition to the keys that it
     *     finds
     */
    public CommandBudget(long bytes, long keys, long values, long copies, long mostForHistory) {
        this.bytes = bytes;
        this.keys = keys;
        this.values = values;
        this.copies = copies;
        this.mostForHistory = mostForHistory;
    }

    /** Lowers the limit for the size of the reply. */
    public void limitReply(long most) {
        bytes = Math.min(bytes, most);
    }

    /** Subtracts the size of an entry of the reply. Returns false if the limit is exceeded. */
    public boolean take(KeyValue entry) {
        bytes -= ReplySize.of(entry);
        return bytes >= 0;
    }

    /** The same for an entry whose value is not read yet. */
    public boolean take(byte[] key, int valueBytes) {
        bytes -= ReplySize.ofEntry(key, valueBytes);
        return bytes >= 0;
    }

    /** Subtracts the size of a stored value that a put writes again. Returns false if the limit is exceeded. */
    public boolean copy(long valueBytes) {
        copies -= valueBytes;
        return copies >= 0;
    }

    /** Subtracts an examined key. Returns false if the limit is exceeded. */
    public boolean examine() {
        return examine(1);
    }

    /** Subtracts the key at a cursor and the size of its value. Returns false if a limit is exceeded. */
    public boolean examine(VersionCursor at) {
        return examine() && (values == Long.MAX_VALUE || examineValue(at.info()));
    }

    /**
     * Subtracts the size of a value. The store reads a value together with its revisions, so the size counts even if only
     * they are needed. Returns false if the limit is exceeded.
     */
    public boolean examineValue(VersionInfo version) {
        if (values != Long.MAX_VALUE) {
            values -= version.valueBytes();
        }
        return values >= 0;
    }

    /** Whether this number of keys can still be examined. Subtracts nothing. */
    public boolean hasKeys(long count) {
        return count <= keys;
    }

    /** Subtracts examined keys. Returns false if the limit is exceeded. */
    public boolean examine(long count) {
        keys -= count;
        return keys >= 0;
    }

    /**
     * Subtracts the changes since an older revision, before a range is read there: the reader may pass that many keys that
     * did not exist. Returns false if the limit is exceeded.
     */
    public boolean examineHistory(long changes) {
        return examine(Math.min(changes, mostForHistory));
    }
}
