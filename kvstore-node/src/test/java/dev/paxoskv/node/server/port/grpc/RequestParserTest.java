package dev.paxoskv.node.server.port.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.paxoskv.etcd.Compare;
import dev.paxoskv.etcd.FollowGrpc;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.etcd.SessionsGrpc;
import dev.paxoskv.etcd.SetFollowStateRequest;
import dev.paxoskv.etcd.TxnRequest;
import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.node.server.admission.CallMemory;
import dev.paxoskv.node.server.api.etcd.ElementLimits;
import dev.paxoskv.node.server.port.grpc.RequestParser.Parsed;
import dev.paxoskv.node.server.port.grpc.RequestParser.Rejected;
import io.grpc.MethodDescriptor;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestParserTest {
    private static final int OF_TRANSACTION = 300;
    private static final int OF_OTHERS = 500;

    private static <Q> RequestParser.Result parse(MethodDescriptor<Q, ?> method, Q request) {
        return new RequestParser(method, new ElementLimits(OF_TRANSACTION, OF_OTHERS))
                .parse(method.streamRequest(request));
    }

    private static Message accepted(RequestParser.Result result) {
        return ((Parsed) result).request();
    }

    private static String reason(RequestParser.Result result) {
        return String.valueOf(((Rejected) result).reason().getDescription());
    }

    private static TxnRequest nested(int elements) {
        TxnRequest.Builder inner =
                TxnRequest.newBuilder().addAllCompare(Collections.nCopies(elements - 1, Compare.getDefaultInstance()));
        return TxnRequest.newBuilder()
                .addFailure(RequestOp.newBuilder().setRequestTxn(inner))
                .build();
    }

    @Test
    void countsTheElementsOfNestedTransactionsTogether() {
        TxnRequest largest = nested(OF_TRANSACTION);
        long bytes = largest.getSerializedSize() + (long) OF_TRANSACTION * CallMemory.ELEMENT_BYTES;
        for (var method : List.of(KVGrpc.getTxnMethod(), SessionsGrpc.getTxnMethod())) {
            assertThat(parse(method, largest)).isEqualTo(new Parsed(largest, bytes));
            assertThat(reason(parse(method, nested(OF_TRANSACTION + 1))))
                    .isEqualTo("etcdserver: too many operations in txn request");
        }
    }

    private static WatchRequest filters(int count) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().addAllFiltersValue(Collections.nCopies(count, 300)))
                .build();
    }

    @Test
    void countsTheElementsOfAPackedList() {
        assertThat(accepted(parse(WatchGrpc.getWatchMethod(), filters(OF_OTHERS))))
                .isEqualTo(filters(OF_OTHERS));
        assertThat(reason(parse(WatchGrpc.getWatchMethod(), filters(OF_OTHERS + 1))))
                .contains("more than 500 elements");
    }

    private static UnknownFieldSet unknown(int count) {
        UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();
        for (int i = 0; i < count; i++) {
            fields.mergeVarintField(100 + i, 1);
        }
        return fields.build();
    }

    private static TxnRequest put(UnknownFieldSet unknown) {
        PutRequest.Builder put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).setUnknownFields(unknown);
        return TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .setUnknownFields(unknown)
                .build();
    }

    @Test
    void discardsAnyNumberOfUnknownFieldsAtAnyDepth() {
        for (int count : List.of(1, 10 * OF_OTHERS)) {
            assertThat(accepted(parse(KVGrpc.getTxnMethod(), put(unknown(count)))))
                    .isEqualTo(put(unknown(0)));
        }
    }

    @Test
    void keepsAFewUnknownFieldsOfAFollowerSoThatItsServiceCanRejectThem() {
        SetFollowStateRequest newer =
                SetFollowStateRequest.newBuilder().setUnknownFields(unknown(1)).build();
        assertThat(accepted(parse(FollowGrpc.getSetStateMethod(), newer))).isEqualTo(newer);

        UnknownFieldSet group = UnknownFieldSet.newBuilder()
                .addField(
                        99,
                        UnknownFieldSet.Field.newBuilder()
                                .addGroup(unknown(OF_OTHERS))
                                .build())
                .build();
        SetFollowStateRequest huge = newer.toBuilder().setUnknownFields(group).build();
        assertThat(reason(parse(FollowGrpc.getSetStateMethod(), huge))).contains("more than 500 elements");
    }
}
