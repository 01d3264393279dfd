package dev.paxoskv.node.api.etcd;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.node.service.RangeRest;
import dev.paxoskv.node.statemachine.RangeTail;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Encodes a large {@link RangeResponse} to the same bytes as protobuf, but copies each value straight from the store. */
final class RangePieces implements PiecewiseMessage {
    /** A piece that has waited this long for a thread grows, or the long reads of others would starve its answer. */
    private static final long LONG_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final int LARGEST_PIECE_BYTES = 4 << 20;

    /** The arrays of an answer must fit the room that it has reserved. */
    private static final int LEAST_PIECES = 8;

    private final RangeRest rest;
    private final int size;
    private final CompletableFuture<@Nullable Void> taken = new CompletableFuture<>();

    /** The fields after the entries. */
    private final RangeResponse end;

    /** The header and the first entries, until they are encoded. */
    private @Nullable RangeResponse start;

    private int pieceBytes = RangeRest.PIECE_BYTES;

    RangePieces(RangeResponse head, RangeRest rest) {
        this.rest = rest;
        start = head.toBuilder().clearMore().clearCount().build();
        end = RangeResponse.newBuilder()
                .setMore(head.getMore())
                .setCount(head.getCount())
                .build();
        size = Math.toIntExact(head.getSerializedSize() + rest.encodedBytes());
        var _ = taken.whenComplete((_, _) -> rest.close()); // a failure may never reach a client that does not read
    }

    /** Returns the size of a piece from that of the last one, and from its own wait for a thread. */
    static int nextPieceBytes(int last, long waitedNanos, int messageBytes) {
        int most = Math.clamp(messageBytes / LEAST_PIECES, RangeRest.PIECE_BYTES, LARGEST_PIECE_BYTES);
        return Math.clamp(waitedNanos >= LONG_WAIT_NANOS ? 2L * last : last / 2, RangeRest.PIECE_BYTES, most);
    }

    /** Returns what an entry adds to the size of a response. */
    static int entrySize(byte[] key, VersionInfo info) {
        return delimitedSize(RangeResponse.KVS_FIELD_NUMBER, fieldsSize(key, info));
    }

    private static int fieldsSize(byte[] key, VersionInfo info) {
        return delimitedSize(KeyValue.KEY_FIELD_NUMBER, key.length)
                + numberSize(KeyValue.CREATE_REVISION_FIELD_NUMBER, info.createRevision())
                + numberSize(KeyValue.MOD_REVISION_FIELD_NUMBER, info.modRevision())
                + numberSize(KeyValue.VERSION_FIELD_NUMBER, info.version())
                + delimitedSize(KeyValue.VALUE_FIELD_NUMBER, info.valueBytes())
                + numberSize(KeyValue.LEASE_FIELD_NUMBER, info.lease());
    }

    private static int delimitedSize(int field, int length) {
        return numberSize(field, length) + length;
    }

    private static int numberSize(int field, long number) {
        return number == 0 ? 0 : CodedOutputStream.computeInt64Size(field, number);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public CompletableFuture<@Nullable Void> taken() {
        return taken;
    }

    @Override
    public CompletableFuture<ByteBuffer> next(byte[] reused) {
        long asked = System.nanoTime();
        return rest.read(tail -> {
            pieceBytes = nextPieceBytes(pieceBytes, System.nanoTime() - asked, size);
            try {
                return encode(tail, ByteBuffer.wrap(reused));
            } catch (IOException wrongSize) {
                throw new UncheckedIOException(wrongSize);
            }
        });
    }

    private ByteBuffer encode(RangeTail tail, ByteBuffer empty) throws IOException {
        ByteBuffer piece = start == null ? empty : append(empty, start);
        start = null;
        while (piece.position() < pieceBytes && tail.next()) {
            piece = appendEntry(piece, tail);
        }
        if (tail.entries() == 0) {
            piece = append(piece, end);
            rest.close();
        }
        return piece.flip();
    }

    private ByteBuffer append(ByteBuffer before, RangeResponse fields) throws IOException {
        ByteBuffer piece = withRoom(before, fields.getSerializedSize());
        fields.writeTo(outputAt(piece, piece.position()));
        return piece.position(piece.position() + fields.getSerializedSize());
    }

    @SuppressWarnings("ByteBufferBackingArray") // a piece starts with its array
    private ByteBuffer appendEntry(ByteBuffer before, RangeTail entry) throws IOException {
        byte[] key = entry.key();
        VersionInfo info = entry.info();
        int fields = fieldsSize(key, info);
        int bytes = delimitedSize(RangeResponse.KVS_FIELD_NUMBER, fields);
        ByteBuffer piece = withRoom(before, bytes);
        CodedOutputStream out = outputAt(piece, piece.position());
        writeLength(out, RangeResponse.KVS_FIELD_NUMBER, fields);
        writeLength(out, KeyValue.KEY_FIELD_NUMBER, key.length);
        out.writeRawBytes(key);
        writeNumber(out, KeyValue.CREATE_REVISION_FIELD_NUMBER, info.createRevision());
        writeNumber(out, KeyValue.MOD_REVISION_FIELD_NUMBER, info.modRevision());
        writeNumber(out, KeyValue.VERSION_FIELD_NUMBER, info.version());
        writeLength(out, KeyValue.VALUE_FIELD_NUMBER, info.valueBytes());
        int valueAt = piece.position() + out.getTotalBytesWritten();
        entry.copyValue(piece.array(), valueAt);
        writeNumber(outputAt(piece, valueAt + info.valueBytes()), KeyValue.LEASE_FIELD_NUMBER, info.lease());
        return piece.position(piece.position() + bytes);
    }

    /** A new array also holds later pieces that end with a somewhat larger entry. */
    private ByteBuffer withRoom(ByteBuffer piece, int bytes) {
        return bytes <= piece.remaining()
                ? piece
                : ByteBuffer.allocate(Math.max(piece.position(), pieceBytes) + bytes + bytes / 8)
                        .put(piece.flip());
    }

    @SuppressWarnings("ByteBufferBackingArray") // a piece starts with its array
    private static CodedOutputStream outputAt(ByteBuffer piece, int at) {
        return CodedOutputStream.newInstance(piece.array(), at, piece.capacity() - at);
    }

    private static void writeLength(CodedOutputStream out, int field, int length) throws IOException {
        if (length != 0) {
            out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(length);
        }
    }

    private static void writeNumber(CodedOutputStream out, int field, long number) throws IOException {
        if (number != 0) {
            out.writeInt64(field, number);
        }
    }
}
