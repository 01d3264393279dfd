package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a range that are not read yet, so that a large answer can be read while it is sent. Each read ends with the entry
 * that gives it enough bytes. Reading requires an open {@link ReadView#hold()}. One thread at a time.
 */
public final class RangeTail {
    private final EntryEncoding encoding;
    private @Nullable StateView view;

    /** Null if the range has ended. */
    private @Nullable KeyRange keys;

    private boolean keysOnly;
    private long entries;
    private long bytes;
    private long encodedBytes;
    private long bytesRead;

    /** Creates an empty tail. */
    public RangeTail(EntryEncoding encoding) {
        this.encoding = encoding;
    }

    /** Sets the keys, and how many of them may be read. */
    void begin(StateView at, KeyRange range, boolean withoutValues, long limit) {
        view = at;
        keys = range.isEmpty() ? null : range;
        keysOnly = withoutValues;
        entries = limit;
    }

    /** Raises the limit by the entry at a cursor, and counts its size. */
    void add(VersionCursor at) {
        VersionInfo info = info(at);
        entries++;
        bytes += at.key().length + info.valueBytes();
        encodedBytes += encoding.size(at.key(), info);
    }

    /** Returns a tail that continues at the same key, and does not move this one. It has counted no sizes yet. */
    public RangeTail copy() {
        RangeTail copy = new RangeTail(encoding);
        copy.view = view;
        copy.keys = keys;
        copy.keysOnly = keysOnly;
        copy.entries = entries;
        return copy;
    }

    /** The number of entries that may still be read. */
    public long entries() {
        return entries;
    }

    /** The size of all keys and values, if this is the tail of a reply. */
    public long bytes() {
        return bytes;
    }

    /** The size of all entries in the answer, if this is the tail of a reply. */
    public long encodedBytes() {
        return encodedBytes;
    }

    /** The size of the keys and values that were read. */
    public long bytesRead() {
        return bytesRead;
    }

    /** Whether neither the range nor the limit has ended. */
    public boolean hasNext() {
        return keys != null && entries > 0;
    }

    /** The key at which the next read starts; null if the range has ended. */
    public byte @Nullable [] nextKey() {
        return keys == null ? null : keys.from();
    }

    /** Reads entries as objects, through the caches. Their keys and values count. */
    public List<KeyValue> read(long enoughBytes) {
        List<KeyValue> read = new ArrayList<>();
        long before = bytesRead;
        advance(at -> {
            read.add(keysOnly ? KeyValue.of(at.key(), at.info()) : KeyValue.of(at.key(), at.version()));
            return bytesRead - before < enoughBytes;
        });
        return read;
    }

    /** Encodes entries from the start of this array, or of a new one if it is too small. Large values enter no cache. */
    public ByteBuffer encode(int enoughBytes, byte[] reused) {
        Encoder encoder = new Encoder(enoughBytes, reused);
        advance(encoder::append);
        return ByteBuffer.wrap(encoder.array, 0, encoder.length);
    }

    /** Whether {@link #read} would take all entries if it stopped only after whole groups of them. Reads no values. */
    public boolean endsWithin(long enoughBytes, int entriesOfGroup) {
        RangeTail probe = copy();
        probe.advance(_ -> probe.bytesRead < enoughBytes || (entries - probe.entries) % entriesOfGroup > 0);
        return !probe.hasNext();
    }

    /** Passes entries to a receiver as long as it wants more. */
    private void advance(Predicate<VersionCursor> receiver) {
        KeyRange range = keys;
        if (view == null || range == null) {
            return;
        }
        VersionCursor cursor = view.range(range.from(), range.to());
        boolean found = cursor.next();
        for (boolean wanted = true; wanted && found && entries > 0; found = cursor.next()) {
            bytesRead += cursor.key().length + (keysOnly ? 0 : cursor.valueBytes());
            entries--;
            wanted = receiver.test(cursor);
        }
        keys = found ? new KeyRange(cursor.key(), range.to()) : null;
    }

    private VersionInfo info(VersionCursor at) {
        VersionInfo info = at.info();
        return keysOnly
                ? new VersionInfo(info.modRevision(), info.createRevision(), info.version(), info.lease(), 0)
                : info;
    }

    private final class Encoder {
        private final int enoughBytes;
        private byte[] array;
        private int length;

        Encoder(int enoughBytes, byte[] reused) {
            this.enoughBytes = enoughBytes;
            array = reused;
        }

        /** Returns whether it wants more. A new array also holds later parts that end with a somewhat larger entry. */
        boolean append(VersionCursor at) {
            VersionInfo info = info(at);
            int size = encoding.size(at.key(), info);
            if (size > array.length - length) {
                array = Arrays.copyOf(array, (size < enoughBytes ? enoughBytes : length) + size + size / 8);
            }
            encoding.write(at, info, array, length);
            length += size;
            return length < enoughBytes;
        }
    }
}
