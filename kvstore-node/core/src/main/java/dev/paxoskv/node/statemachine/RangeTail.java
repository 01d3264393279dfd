package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.function.ToIntBiFunction;

/**
 * The entries of a large range after those in its reply. The index tells their size, so that they can be read while they are sent.
 * Reading requires an open {@link ReadView#hold()}. One thread at a time.
 */
public final class RangeTail {
    private final ToIntBiFunction<byte[], VersionInfo> encodedSize;
    private VersionCursor cursor = VersionCursor.EMPTY;
    private boolean keysOnly;
    private long entries;
    private long bytes;
    private long encodedBytes;

    /** Creates an empty tail, with the function for the size of an entry in the answer. */
    public RangeTail(ToIntBiFunction<byte[], VersionInfo> encodedSize) {
        this.encodedSize = encodedSize;
    }

    /** Sets a cursor that is before the first entry. */
    void begin(VersionCursor before, boolean withoutValues) {
        cursor = before;
        keysOnly = withoutValues;
    }

    /** Counts the entry at another cursor. */
    void add(VersionCursor at) {
        VersionInfo info = info(at);
        entries++;
        bytes += at.key().length + info.valueBytes();
        encodedBytes += encodedSize.applyAsInt(at.key(), info);
    }

    /** The number of entries that are left. */
    public long entries() {
        return entries;
    }

    /** The size of all keys and values. */
    public long bytes() {
        return bytes;
    }

    /** The size of all entries in the answer. */
    public long encodedBytes() {
        return encodedBytes;
    }

    /** Moves to the next entry, and returns false if there is none. */
    public boolean next() {
        if (entries == 0) {
            return false;
        }
        if (!cursor.next()) {
            throw new IllegalStateException("a range lacks " + entries + " entries when it is read again");
        }
        entries--;
        return true;
    }

    VersionCursor cursor() {
        return cursor;
    }

    public byte[] key() {
        return cursor.key();
    }

    /** The current entry. Its value is empty if the request asks only for keys. */
    public VersionInfo info() {
        return info(cursor);
    }

    private VersionInfo info(VersionCursor at) {
        VersionInfo info = at.info();
        return keysOnly
                ? new VersionInfo(info.modRevision(), info.createRevision(), info.version(), info.lease(), 0)
                : info;
    }

    /** Copies the current value into an array. */
    public void copyValue(byte[] target, int at) {
        if (!keysOnly) {
            cursor.copyValue(target, at);
        }
    }
}
