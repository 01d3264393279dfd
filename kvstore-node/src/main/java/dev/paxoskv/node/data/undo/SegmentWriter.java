package dev.paxoskv.node.data.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.undo.Change;
import dev.paxoskv.node.undo.OldValue;
import dev.paxoskv.node.undo.Origin;
import dev.paxoskv.node.undo.Span;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/** Writes changes to a new segment. Used by one thread. */
final class SegmentWriter implements Closeable {
    /** What a change adds to the weight of a segment, beside its value. It limits the changes that one scan passes. */
    static final int CHANGE_WEIGHT = 128;

    private static final int BLOCK_CHANGES = 1024;
    private static final int BLOCK_KEY_BYTES = 32 << 10;
    private static final int BLOCK_VALUE_BYTES = 256 << 10;

    /** After values that did not shrink, such as encrypted ones, this many blocks are stored without an attempt. */
    private static final int UNCOMPRESSED_BLOCKS = 7;

    private final PartFile file;
    private final long cluster;
    private final long id;
    private final long mostBytes;
    private final Deflater deflater = new Deflater();
    private final List<Block> index = new ArrayList<>();
    private byte[] compressed = new byte[BLOCK_KEY_BYTES];
    private int uncompressedBlocks;
    private long weight;

    private BinaryWriter heads = new BinaryWriter();
    private ByteBuffer values = ByteBuffer.allocate(BLOCK_KEY_BYTES);
    private int changes;
    private int keyBytes;
    private byte[] firstKey = {};
    private byte[] key = {};
    private Origin origin = Origin.UNKNOWN;

    /** @param mostBytes beyond this size, writes throw a {@link NoRoomException} */
    SegmentWriter(Disk disk, long cluster, long id, long mostBytes) throws IOException {
        this.cluster = cluster;
        this.id = id;
        this.mostBytes = mostBytes;
        file = new PartFile(disk, id);
    }

    /** Adds the next change in the {@linkplain Change#BY_KEY order of the keys}. */
    void add(Change change, @Nullable OldValue previous) throws IOException {
        if (changes++ == 0) {
            firstKey = Block.startOf(change.key());
        }
        int mismatch = Arrays.mismatch(key, change.key());
        int shared = mismatch < 0 ? key.length : mismatch;
        key = change.key();
        keyBytes += key.length - shared;
        heads.putVarint(shared).putBytes(Arrays.copyOfRange(key, shared, key.length));
        putOrigin(change, previous);
        if (previous != null) {
            putPrevious(change.revision(), previous.entry());
        }
        weight += CHANGE_WEIGHT;
        if (changes == BLOCK_CHANGES || keyBytes >= BLOCK_KEY_BYTES || values.position() >= BLOCK_VALUE_BYTES) {
            endBlock();
        }
    }

    private void putOrigin(Change change, @Nullable OldValue previous) {
        Author author = change.origin().author();
        boolean isOtherUser = !Objects.equals(author.user(), origin.author().user());
        heads.putByte((change.isDeletion() ? Block.DELETION : 0)
                | (previous != null ? Block.HAS_PREVIOUS : 0)
                | (previous != null && previous.isErased() ? Block.ERASED : 0)
                | (author.leaseExpired() ? Block.EXPIRY : 0)
                | (isOtherUser ? Block.OTHER_USER : 0));
        if (isOtherUser) {
            heads.putBytes(Objects.requireNonNullElse(author.user(), "").getBytes(UTF_8));
        }
        putSigned(change.revision() - origin.revision());
        putSigned(change.origin().millis() - origin.millis());
        heads.putVarint(change.subRevision());
        origin = change.origin();
    }

    private void putSigned(long number) {
        heads.putVarint((number << 1) ^ (number >> (Long.SIZE - 1)));
    }

    private void putPrevious(long revision, KeyValue entry) {
        byte[] value = entry.value();
        heads.putVarint(revision - entry.modRevision())
                .putVarint(entry.createRevision())
                .putVarint(entry.version())
                .putVarint(entry.lease())
                .putVarint(value.length);
        if (values.remaining() < value.length) {
            values = ByteBuffer.allocate(Math.max(2 * values.capacity(), values.position() + value.length))
                    .put(values.flip());
        }
        values.put(value);
    }

    private void endBlock() throws IOException {
        Block.Part ofHeads = write(ByteBuffer.wrap(heads.toBytes()), Deflater.BEST_SPEED);
        boolean compresses = uncompressedBlocks == 0;
        Block.Part ofValues = write(values.flip(), compresses ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
        boolean isFutile = ofValues.plainBytes() >= BLOCK_KEY_BYTES && ofValues.bytes() > ofValues.plainBytes() * 0.9;
        uncompressedBlocks = compresses ? (isFutile ? UNCOMPRESSED_BLOCKS : 0) : uncompressedBlocks - 1;
        index.add(new Block(firstKey, changes, ofHeads, ofValues));
        weight += keyBytes + ofValues.plainBytes();
        heads = new BinaryWriter();
        values.clear();
        changes = 0;
        keyBytes = 0;
        key = new byte[0];
        origin = Origin.UNKNOWN;
    }

    private Block.Part write(ByteBuffer plain, int level) throws IOException {
        int plainBytes = plain.remaining();
        deflater.reset();
        deflater.setLevel(level);
        deflater.setInput(plain);
        deflater.finish();
        int length = 0;
        while (!deflater.finished()) {
            if (length == compressed.length) {
                compressed = Arrays.copyOf(compressed, 2 * length);
            }
            length += deflater.deflate(compressed, length, compressed.length - length);
        }
        Block.Part part = new Block.Part(file.size(), length, plainBytes, Block.checksum(compressed, length));
        if (part.end() > mostBytes) {
            throw new NoRoomException();
        }
        file.append(compressed, length);
        return part;
    }

    /** Writes the end of the {@link #file}, which keeps its temporary name. */
    SegmentFile finish(Span span, SegmentFile.Recorded recorded) throws IOException {
        if (changes > 0) {
            endBlock();
        }
        byte[] encoded = Block.encode(index);
        SegmentFile finished = new SegmentFile(
                cluster,
                id,
                span,
                recorded,
                weight,
                file.size(),
                encoded.length,
                Block.checksum(encoded, encoded.length));
        file.append(encoded, encoded.length);
        file.append(finished.trailer(), SegmentFile.TRAILER_BYTES);
        return finished;
    }

    PartFile file() {
        return file;
    }

    /** Frees the memory of the compression, and leaves the {@link #file} to the caller. */
    void release() {
        deflater.end();
    }

    @Override
    public void close() throws IOException {
        release();
        file.close();
    }
}
