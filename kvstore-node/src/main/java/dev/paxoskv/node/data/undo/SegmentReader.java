package dev.paxoskv.node.data.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import dev.paxoskv.node.undo.Change;
import dev.paxoskv.node.undo.OldValue;
import dev.paxoskv.node.undo.Origin;
import dev.paxoskv.node.undo.Segment;
import dev.paxoskv.node.undo.Span;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Reads segments, and verifies all that it reads. It keeps no file open, and only the last values in memory. Its methods throw
 * an {@link UnreadableSegmentException}. Used by one thread.
 */
final class SegmentReader {
    private final Disk disk;
    private final Runnable beforeRead;
    private long cachedFile;
    private long cachedAt = -1;
    private byte[] cachedValues = {};

    /** @param beforeRead can end a long scan with an exception */
    SegmentReader(Disk disk, Runnable beforeRead) {
        this.disk = disk;
        this.beforeRead = beforeRead;
    }

    Segment segment(SegmentFile file) {
        return new Segment() {
            @Override
            public Span span() {
                return file.span();
            }

            @Override
            public void scan(KeyRange keys, Predicate<Change> receiver) {
                Cursor cursor = new Cursor(file, file.name(), keys);
                Change change = cursor.next();
                while (change != null && receiver.test(change)) {
                    change = cursor.next();
                }
            }
        };
    }

    /** Checks all checksums of a file. */
    void verify(SegmentFile file, String name) {
        for (Block block : index(file, name)) {
            var _ = read(file, name, block.heads());
            var _ = read(file, name, block.values());
        }
    }

    private List<Block> index(SegmentFile file, String name) {
        return Block.decode(
                read(file, name, new Block.Part(file.indexAt(), file.indexBytes(), 0, file.indexChecksum())));
    }

    private byte[] read(SegmentFile file, String name, Block.Part part) {
        beforeRead.run();
        byte[] bytes = new byte[part.bytes()];
        try (Disk.File open = disk.open(name, Disk.Access.READ)) {
            open.read(ByteBuffer.wrap(bytes), part.at());
            if (Block.checksum(bytes, bytes.length) != part.checksum()) {
                throw new DamagedSegmentException(
                        disk.path(name), "the checksum of the bytes from " + part.at() + " is wrong");
            }
            return bytes;
        } catch (IOException e) {
            throw new UnreadableSegmentException(file, e);
        }
    }

    private byte[] inflate(SegmentFile file, String name, Block.Part part) {
        byte[] plain = new byte[part.plainBytes()];
        try (Inflater inflater = new Inflater()) {
            inflater.setInput(read(file, name, part));
            if (inflater.inflate(plain) != plain.length) {
                throw new DataFormatException("the bytes from " + part.at() + " end early");
            }
            return plain;
        } catch (DataFormatException e) {
            throw new UnreadableSegmentException(
                    file, new DamagedSegmentException(disk.path(name), String.valueOf(e.getMessage())));
        }
    }

    /** The changes of a range of keys in one file. */
    final class Cursor {
        private final SegmentFile file;
        private final String name;
        private final KeyRange keys;
        private final List<Block> index;
        private int block;
        private BinaryReader heads = new BinaryReader(new byte[0], "segment");
        private int left;
        private int valueAt;
        private byte[] key = {};
        private boolean isInRange;
        private Origin origin = Origin.UNKNOWN;

        Cursor(SegmentFile file, String name, KeyRange keys) {
            this.file = file;
            this.name = name;
            this.keys = keys;
            index = index(file, name);
            byte[] start = Block.startOf(keys.from());
            block = -1;
            while (block + 2 < index.size() && Keys.compare(index.get(block + 2).firstKey(), start) < 0) {
                block++;
            }
        }

        /** Returns null at the end. */
        @Nullable Change next() {
            while (left > 0 || nextBlock()) {
                left--;
                if (!nextKey()) {
                    left = 0;
                    block = index.size();
                    return null;
                }
                Change change = nextChange();
                if (isInRange) {
                    return change;
                }
            }
            return null;
        }

        private boolean nextBlock() {
            if (block + 1 >= index.size() || !Keys.isBefore(index.get(block + 1).firstKey(), keys.to())) {
                return false;
            }
            Block next = index.get(++block);
            heads = new BinaryReader(inflate(file, name, next.heads()), "segment");
            left = next.changes();
            valueAt = 0;
            origin = Origin.UNKNOWN;
            return true;
        }

        /** Returns false after the range. */
        private boolean nextKey() {
            int shared = (int) heads.getVarint();
            byte[] rest = heads.getBytes();
            if (shared == key.length && rest.length == 0) {
                return true;
            }
            key = Arrays.copyOf(key, shared + rest.length);
            System.arraycopy(rest, 0, key, shared, rest.length);
            isInRange = isInRange || Keys.compare(key, keys.from()) >= 0;
            return Keys.isBefore(key, keys.to());
        }

        private Change nextChange() {
            int flags = heads.getByte();
            String user = origin.author().user();
            if ((flags & Block.OTHER_USER) != 0) {
                user = Author.of(new String(heads.getBytes(), UTF_8)).user();
            }
            origin = new Origin(
                    origin.revision() + getSigned(),
                    origin.millis() + getSigned(),
                    new Author(user, (flags & Block.EXPIRY) != 0));
            int subRevision = (int) heads.getVarint();
            Change.Previous previous =
                    (flags & Block.HAS_PREVIOUS) == 0 ? _ -> null : nextPrevious((flags & Block.ERASED) != 0);
            return new Change(key, origin, subRevision, (flags & Block.DELETION) != 0, previous);
        }

        private long getSigned() {
            long number = heads.getVarint();
            return (number >>> 1) ^ -(number & 1);
        }

        private Change.Previous nextPrevious(boolean isErased) {
            VersionInfo info = new VersionInfo(
                    origin.revision() - heads.getVarint(),
                    heads.getVarint(),
                    heads.getVarint(),
                    heads.getVarint(),
                    (int) heads.getVarint());
            Stored stored = new Stored(file, name, index.get(block).values(), valueAt, key, info, isErased);
            valueAt += info.valueBytes();
            return previous(stored);
        }
    }

    private record Stored(
            SegmentFile file, String name, Block.Part values, int at, byte[] key, VersionInfo info, boolean isErased) {}

    /** The result does not refer to a cursor, whose block and index would stay in memory with it. */
    private Change.Previous previous(Stored stored) {
        return withValue -> {
            VersionInfo info = stored.info;
            byte[] value = withValue && info.valueBytes() > 0
                    ? Arrays.copyOfRange(values(stored), stored.at, stored.at + info.valueBytes())
                    : new byte[0];
            return new OldValue(
                    new KeyValue(
                            stored.key, value, info.createRevision(), info.modRevision(), info.version(), info.lease()),
                    stored.isErased);
        };
    }

    private byte[] values(Stored stored) {
        if (cachedFile != stored.file.id() || cachedAt != stored.values.at()) {
            cachedValues = inflate(stored.file, stored.name, stored.values);
            cachedFile = stored.file.id();
            cachedAt = stored.values.at();
        }
        return cachedValues;
    }
}
