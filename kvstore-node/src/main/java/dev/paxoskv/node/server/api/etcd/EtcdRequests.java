package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.DeleteRangeRequest;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.etcd.TxnRequest;
import dev.paxoskv.node.data.codec.Bytes;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.Bounds;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SortOrder;
import dev.paxoskv.node.statemachine.command.Operation.SortTarget;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts etcd's requests to operations of the store. Requests without a counterpart, such as an unknown enum value, are
 * rejected here with etcd's error. The services check everything else.
 */
final class EtcdRequests {

    private static final byte[] NONE = new byte[0];

    private EtcdRequests() {}

    static Range range(RangeRequest request) {
        return new Range(
                bytes(request.getKey()),
                bytes(request.getRangeEnd()),
                request.getLimit(),
                request.getRevision(),
                order(request.getSortOrder()),
                target(request.getSortTarget()),
                request.getKeysOnly(),
                request.getCountOnly(),
                new Bounds(
                        request.getMinModRevision(),
                        request.getMaxModRevision(),
                        request.getMinCreateRevision(),
                        request.getMaxCreateRevision()));
    }

    /** The range of {@code RangeStream}, which like etcd sends keys in byte order and without filters. */
    static Range rangeInKeyOrder(RangeRequest request) {
        Range range = range(request);
        if (range.sortOrder() != SortOrder.NONE
                && !(range.sortOrder() == SortOrder.ASCEND && range.sortTarget() == SortTarget.KEY)) {
            throw unimplemented("RangeStream does not support custom sort orders");
        }
        if (!range.bounds().isNone()) {
            throw unimplemented("RangeStream does not support revision filters");
        }
        return range;
    }

    private static RuntimeException unimplemented(String text) {
        return Status.UNIMPLEMENTED.withDescription(text).asRuntimeException();
    }

    static Put put(PutRequest request) {
        return new Put(
                bytes(request.getKey()),
                bytes(request.getValue()),
                request.getLease(),
                request.getPrevKv(),
                request.getIgnoreValue(),
                request.getIgnoreLease());
    }

    static DeleteRange delete(DeleteRangeRequest request) {
        return new DeleteRange(bytes(request.getKey()), bytes(request.getRangeEnd()), request.getPrevKv());
    }

    static Txn txn(TxnRequest request) {
        return new Txn(
                request.getCompareList().stream().map(EtcdRequests::compare).toList(),
                operations(request.getSuccessList()),
                operations(request.getFailureList()));
    }

    private static List<TxnOperation> operations(List<RequestOp> requests) {
        List<TxnOperation> operations = new ArrayList<>(requests.size());
        for (RequestOp request : requests) {
            operations.add(
                    switch (request.getRequestCase()) {
                        case REQUEST_RANGE -> range(request.getRequestRange());
                        case REQUEST_PUT -> put(request.getRequestPut());
                        case REQUEST_DELETE_RANGE -> delete(request.getRequestDeleteRange());
                        case REQUEST_TXN -> txn(request.getRequestTxn());
                        case REQUEST_NOT_SET -> throw EtcdErrors.of(ErrorCode.KEY_NOT_FOUND);
                    });
        }
        return operations;
    }

    private static Compare compare(dev.paxoskv.etcd.Compare request) {
        Compare.Target target = target(request);
        return new Compare(
                bytes(request.getKey()),
                bytes(request.getRangeEnd()),
                target,
                result(request),
                number(request, target),
                target == Compare.Target.VALUE ? bytes(request.getValue()) : NONE);
    }

    private static Compare.Target target(dev.paxoskv.etcd.Compare request) {
        return switch (request.getTarget()) {
            case VERSION -> Compare.Target.VERSION;
            case CREATE -> Compare.Target.CREATE_REVISION;
            case MOD -> Compare.Target.MOD_REVISION;
            case VALUE -> Compare.Target.VALUE;
            case LEASE -> Compare.Target.LEASE;
            case UNRECOGNIZED -> throw unknown("target " + request.getTargetValue());
        };
    }

    /** Returns the number to compare with; like etcd, 0 if the request has a number for another target. */
    private static long number(dev.paxoskv.etcd.Compare request, Compare.Target target) {
        return switch (target) {
            case VERSION -> request.getVersion();
            case CREATE_REVISION -> request.getCreateRevision();
            case MOD_REVISION -> request.getModRevision();
            case LEASE -> request.getLease();
            case VALUE -> 0;
        };
    }

    private static Compare.Result result(dev.paxoskv.etcd.Compare request) {
        return switch (request.getResult()) {
            case EQUAL -> Compare.Result.EQUAL;
            case GREATER -> Compare.Result.GREATER;
            case LESS -> Compare.Result.LESS;
            case NOT_EQUAL -> Compare.Result.NOT_EQUAL;
            case UNRECOGNIZED -> throw unknown("relation " + request.getResultValue());
        };
    }

    private static SortOrder order(RangeRequest.SortOrder order) {
        return switch (order) {
            case NONE -> SortOrder.NONE;
            case ASCEND -> SortOrder.ASCEND;
            case DESCEND -> SortOrder.DESCEND;
            case UNRECOGNIZED -> throw EtcdErrors.of(ErrorCode.INVALID_SORT_OPTION);
        };
    }

    private static SortTarget target(RangeRequest.SortTarget target) {
        return switch (target) {
            case KEY -> SortTarget.KEY;
            case VERSION -> SortTarget.VERSION;
            case CREATE -> SortTarget.CREATE_REVISION;
            case MOD -> SortTarget.MOD_REVISION;
            case VALUE -> SortTarget.VALUE;
            case UNRECOGNIZED -> throw EtcdErrors.of(ErrorCode.INVALID_SORT_OPTION);
        };
    }

    private static RuntimeException unknown(String what) {
        return EtcdErrors.invalid("a compare has the unknown " + what);
    }

    /**
     * Returns whether a read-only transaction may use this node's state, which may be stale. Only ranges can ask for that,
     * so a transaction that has nothing but comparisons is linearizable.
     */
    static boolean isSerializable(TxnRequest request) {
        return request.getSuccessCount() + request.getFailureCount() > 0
                && areSerializable(request.getSuccessList())
                && areSerializable(request.getFailureList());
    }

    private static boolean areSerializable(List<RequestOp> operations) {
        return operations.stream()
                .allMatch(operation -> operation.getRequestRange().getSerializable());
    }

    private static byte[] bytes(ByteString bytes) {
        return bytes.isEmpty() ? NONE : Bytes.unwrap(bytes);
    }
}
