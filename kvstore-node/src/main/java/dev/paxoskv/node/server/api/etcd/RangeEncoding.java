package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.etcd.RangeStreamResponse;
import dev.paxoskv.node.server.service.KeyValues.RangePart;
import dev.paxoskv.node.statemachine.EntryEncoding;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** Encodes the parts of a large {@link RangeResponse} to the same bytes as protobuf, but copies each value straight from the store. */
final class RangeEncoding implements EntryEncoding {
    static final RangeEncoding ENTRIES = new RangeEncoding();

    private RangeEncoding() {}

    /** Returns the start of a response in pieces, from the response without its further entries. */
    static PiecewiseMessage start(RangeResponse head, long furtherBytes) {
        return new PiecewiseMessage.Start(
                Math.toIntExact(head.getSerializedSize() + furtherBytes),
                head.toBuilder().clearMore().clearCount().build().toByteArray());
    }

    /** Returns the fields of a response that follow its entries. */
    static ByteString end(RangeResponse response) {
        return RangeResponse.newBuilder()
                .setMore(response.getMore())
                .setCount(response.getCount())
                .build()
                .toByteString();
    }

    /** Returns the next piece of a response that has this end. */
    static PiecewiseMessage piece(RangePart part, ByteString end) {
        ByteString entries = UnsafeByteOperations.unsafeWrap(part.encoded());
        return new PiecewiseMessage.Piece(part.last() ? entries.concat(end) : entries);
    }

    /** Returns a message of a stream. Encoded entries make it an unknown field, whose bytes protobuf sends as they are. */
    static RangeStreamResponse message(RangeResponse fields, ByteBuffer encoded) {
        if (!encoded.hasRemaining()) {
            return RangeStreamResponse.newBuilder().setRangeResponse(fields).build();
        }
        ByteString header = fields.toBuilder().clearMore().clearCount().build().toByteString();
        UnknownFieldSet.Field response = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(
                        header.concat(UnsafeByteOperations.unsafeWrap(encoded)).concat(end(fields)))
                .build();
        return RangeStreamResponse.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(RangeStreamResponse.RANGE_RESPONSE_FIELD_NUMBER, response)
                        .build())
                .build();
    }

    @Override
    public int size(byte[] key, VersionInfo info) {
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
    public void write(VersionCursor entry, VersionInfo info, byte[] target, int at) {
        byte[] key = entry.key();
        try {
            CodedOutputStream out = outputAt(target, at);
            writeLength(out, RangeResponse.KVS_FIELD_NUMBER, fieldsSize(key, info));
            writeLength(out, KeyValue.KEY_FIELD_NUMBER, key.length);
            out.writeRawBytes(key);
            writeNumber(out, KeyValue.CREATE_REVISION_FIELD_NUMBER, info.createRevision());
            writeNumber(out, KeyValue.MOD_REVISION_FIELD_NUMBER, info.modRevision());
            writeNumber(out, KeyValue.VERSION_FIELD_NUMBER, info.version());
            writeLength(out, KeyValue.VALUE_FIELD_NUMBER, info.valueBytes());
            int valueAt = at + out.getTotalBytesWritten();
            if (info.valueBytes() > 0) {
                entry.copyValue(target, valueAt);
            }
            writeNumber(outputAt(target, valueAt + info.valueBytes()), KeyValue.LEASE_FIELD_NUMBER, info.lease());
        } catch (IOException wrongSize) {
            throw new UncheckedIOException(wrongSize);
        }
    }

    private static CodedOutputStream outputAt(byte[] target, int at) {
        return CodedOutputStream.newInstance(target, at, target.length - at);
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
