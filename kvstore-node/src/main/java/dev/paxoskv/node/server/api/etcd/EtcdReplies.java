package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.etcd.CompactionResponse;
import dev.paxoskv.etcd.DeleteRangeResponse;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.PutResponse;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.etcd.RangeStreamResponse;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.etcd.ResponseOp;
import dev.paxoskv.etcd.TxnResponse;
import dev.paxoskv.node.server.service.KeyValues;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.PutReply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;

/** Converts replies of the store to etcd's messages. Keys and values are not copied, because the store never changes them. */
final class EtcdReplies {

    private final Headers headers;

    EtcdReplies(Headers headers) {
        this.headers = headers;
    }

    RangeResponse range(RangeReply range) {
        return range(range, headers.at(range.revision()));
    }

    /** Only the last part of a range has the header, the count and whether there are more keys. */
    RangeStreamResponse part(KeyValues.RangePart part) {
        RangeResponse all = range(part.reply());
        return RangeEncoding.message(
                part.last() ? all : all.toBuilder().clearHeader().build(), part.encoded());
    }

    PutResponse put(Reply reply) {
        return put((PutReply) reply, headers.at(reply.revision()));
    }

    DeleteRangeResponse delete(Reply reply) {
        return delete((DeleteReply) reply, headers.at(reply.revision()));
    }

    TxnResponse txn(TxnReply txn) {
        return txn(txn, headers.at(txn.revision()));
    }

    CompactionResponse compact(long revision) {
        return CompactionResponse.newBuilder().setHeader(headers.at(revision)).build();
    }

    private static RangeResponse range(RangeReply reply, ResponseHeader header) {
        RangeResponse.Builder response = RangeResponse.newBuilder()
                .setHeader(header)
                .setCount(reply.count())
                .setMore(reply.more());
        KeyValue.Builder each = KeyValue.newBuilder();
        for (var entry : reply.kvs()) {
            response.addKvs(keyValue(entry, each));
        }
        return response.build();
    }

    private static PutResponse put(PutReply reply, ResponseHeader header) {
        PutResponse.Builder response = PutResponse.newBuilder().setHeader(header);
        if (reply.previous() != null) {
            response.setPrevKv(keyValue(reply.previous()));
        }
        return response.build();
    }

    private static DeleteRangeResponse delete(DeleteReply reply, ResponseHeader header) {
        DeleteRangeResponse.Builder response =
                DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(reply.deleted());
        for (var entry : reply.previous()) {
            response.addPrevKvs(keyValue(entry));
        }
        return response.build();
    }

    private static TxnResponse txn(TxnReply reply, ResponseHeader header) {
        TxnResponse.Builder response =
                TxnResponse.newBuilder().setHeader(header).setSucceeded(reply.succeeded());
        for (Reply each : reply.responses()) {
            response.addResponses(inner(each));
        }
        return response.build();
    }

    private static ResponseOp inner(Reply reply) {
        ResponseHeader header = Headers.inner(reply.revision());
        ResponseOp.Builder response = ResponseOp.newBuilder();
        return switch (reply) {
            case RangeReply range ->
                response.setResponseRange(range(range, header)).build();
            case PutReply put -> response.setResponsePut(put(put, header)).build();
            case DeleteReply delete ->
                response.setResponseDeleteRange(delete(delete, header)).build();
            // etcd leaves this header empty
            case TxnReply txn ->
                response.setResponseTxn(txn(txn, ResponseHeader.getDefaultInstance()))
                        .build();
            default -> throw new IllegalStateException("unexpected reply to a transaction: " + reply);
        };
    }

    static KeyValue keyValue(dev.paxoskv.node.statemachine.command.KeyValue entry) {
        return keyValue(entry, KeyValue.newBuilder());
    }

    private static KeyValue keyValue(dev.paxoskv.node.statemachine.command.KeyValue entry, KeyValue.Builder builder) {
        return builder.setKey(wrap(entry.key()))
                .setValue(wrap(entry.value()))
                .setCreateRevision(entry.createRevision())
                .setModRevision(entry.modRevision())
                .setVersion(entry.version())
                .setLease(entry.lease())
                .build();
    }

    private static ByteString wrap(byte[] bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes);
    }
}
