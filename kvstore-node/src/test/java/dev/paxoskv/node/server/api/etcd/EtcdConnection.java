package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.paxoskv.etcd.RangeStreamResponse;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A connection to a server of etcd's API, with etcd's own stubs. */
final class EtcdConnection implements AutoCloseable {

    private static final int LARGEST_ANSWER = 64 << 20;
    private static final int LONGEST_SHOWN = 2000;
    private static final MethodDescriptor<RangeRequest, RangeStreamResponse> RANGE_STREAM =
            MethodDescriptor.<RangeRequest, RangeStreamResponse>newBuilder()
                    .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                    .setFullMethodName("etcdserverpb.KV/RangeStream")
                    .setRequestMarshaller(ProtoUtils.marshaller(RangeRequest.getDefaultInstance()))
                    .setResponseMarshaller(ProtoUtils.marshaller(RangeStreamResponse.getDefaultInstance()))
                    .build();

    /** A range that is requested with the method {@code RangeStream}. */
    record RangeStream(RangeRequest range) {
        @Override
        public String toString() {
            return range.toString();
        }
    }

    private final int port;
    private final ManagedChannel channel;

    EtcdConnection(int port) {
        this.port = port;
        channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .maxInboundMessageSize(LARGEST_ANSWER)
                .build();
    }

    KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(120, TimeUnit.SECONDS);
    }

    /** Returns the status. Waits until the server is reachable. */
    StatusResponse status() {
        return MaintenanceGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(120, TimeUnit.SECONDS)
                .status(StatusRequest.getDefaultInstance());
    }

    /** Returns the parts of the answer to {@code RangeStream}. */
    List<RangeResponse> rangeStream(RangeRequest request) {
        List<RangeResponse> parts = new ArrayList<>();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(120, TimeUnit.SECONDS);
        var answers = ClientCalls.blockingServerStreamingCall(channel, RANGE_STREAM, options, request);
        try {
            while (answers.hasNext()) {
                parts.add(RangeResponse.parseFrom(
                        answers.next().getRangeResponse().toByteString()));
            }
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
        return parts;
    }

    /** Joins the parts of a range. Their sizes depend on the server, but only the last one may have more than keys. */
    static RangeResponse merged(List<RangeResponse> parts) {
        RangeResponse.Builder all = RangeResponse.newBuilder();
        for (RangeResponse part : parts) {
            if (all.hasHeader() || all.getMore() || all.getCount() != 0) {
                throw new AssertionError("a part before the last one has more than keys");
            }
            all.mergeFrom(part);
        }
        return all.build();
    }

    int port() {
        return port;
    }

    ManagedChannel channel() {
        return channel;
    }

    /** Returns the answer to a request as text, or the error. Omits the ids of the cluster and the member, and the term. */
    String answer(Object request) {
        try {
            return shortened(
                    switch (request) {
                        case RangeRequest range -> anonymous(kv().range(range));
                        case RangeStream(RangeRequest range) -> anonymous(merged(rangeStream(range)));
                        case PutRequest put -> anonymous(kv().put(put));
                        case DeleteRangeRequest delete -> anonymous(kv().deleteRange(delete));
                        case TxnRequest txn -> anonymous(kv().txn(txn));
                        case CompactionRequest compaction -> anonymous(kv().compact(compaction));
                        default -> throw new IllegalArgumentException("unsupported request: " + request);
                    });
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            return status.getCode() + ": " + status.getDescription();
        }
    }

    private static String anonymous(Message answer) {
        Message.Builder copy = answer.toBuilder();
        var field = answer.getDescriptorForType().findFieldByName("header");
        ResponseHeader header = (ResponseHeader) answer.getField(field);
        copy.setField(
                field,
                header.toBuilder()
                        .clearClusterId()
                        .clearMemberId()
                        .clearRaftTerm()
                        .build());
        return copy.build().toString();
    }

    static String shortened(String text) {
        return text.length() <= LONGEST_SHOWN ? text : text.substring(0, LONGEST_SHOWN) + "... " + text.length();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
