package dev.paxoskv.node.api.etcd;

import dev.paxoskv.etcd.CompactionRequest;
import dev.paxoskv.etcd.CompactionResponse;
import dev.paxoskv.etcd.DeleteRangeRequest;
import dev.paxoskv.etcd.DeleteRangeResponse;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.PutResponse;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.etcd.RangeStreamResponse;
import dev.paxoskv.etcd.TxnRequest;
import dev.paxoskv.etcd.TxnResponse;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Reply;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.function.Function;

/**
 * etcd's service {@code KV} over the replicated store.
 *
 * <p>Methods run on the event loop of the client's connection and never block it. The response is created and sent on the
 * same event loop. Reads of more than one key run in a small thread pool.
 */
final class KvService extends KVGrpc.KVImplBase {

    /**
     * Accepts as many levels of nested transactions as the limit of operations allows, in order to reject them with etcd's
     * error.
     */
    private static final int LEVELS_OF_MESSAGES = 300;

    private static final MethodDescriptor<TxnRequest, TxnResponse> DEEP_TXN = KVGrpc.getTxnMethod().toBuilder()
            .setRequestMarshaller(
                    ProtoUtils.marshallerWithRecursionLimit(TxnRequest.getDefaultInstance(), LEVELS_OF_MESSAGES))
            .build();

    private final KeyValueService service;
    private final Limits limits;
    private final LargeReads largeReads;
    private final EventLoops loops;
    private final EtcdReplies replies;
    private final Recorder ranges;
    private final Recorder streams;
    private final Recorder puts;
    private final Recorder deletes;
    private final Recorder txns;
    private final Recorder compactions;

    KvService(KeyValueService service, Limits limits, LargeReads largeReads, EventLoops loops, RequestMetrics metrics) {
        this.service = service;
        this.limits = limits;
        this.largeReads = largeReads;
        this.loops = loops;
        replies = new EtcdReplies(new Headers(service));
        ranges = metrics.recorder("etcd", "range");
        streams = metrics.recorder("etcd", "range_stream");
        puts = metrics.recorder("etcd", "put");
        deletes = metrics.recorder("etcd", "delete_range");
        txns = metrics.recorder("etcd", "txn");
        compactions = metrics.recorder("etcd", "compact");
    }
    /** The generated service, with a parser for deeper transactions. */
    ServerServiceDefinition definition() {
        ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME);
        bindService().getMethods().stream()
                .filter(method -> !method.getMethodDescriptor().equals(KVGrpc.getTxnMethod()))
                .forEach(definition::addMethod);
        return definition
                .addMethod(DEEP_TXN, ServerCalls.asyncUnaryCall(this::txn))
                .build();
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
        Call<RangeResponse> call = new Call<>(observer, ranges, loops.current());
        call.attempt(() -> {
            Range range = EtcdRequests.range(request);
            read(call, range, request.getSerializable(), view -> view.range(range), replies::range);
        });
    }

    /** Like {@link #range}, but in parts. Kubernetes uses it for lists. */
    @Override
    public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
        Call<RangeStreamResponse> call = new Call<>(observer, streams, loops.current());
        StreamedAnswer<RangeStreamResponse> answer =
                new StreamedAnswer<>((ServerCallStreamObserver<RangeStreamResponse>) observer, call, largeReads);
        call.attempt(() -> {
            Range range = EtcdRequests.rangeInKeyOrder(request);
            check(range);
            Consistency consistency = request.getSerializable() ? Consistency.STALE : Consistency.LINEARIZABLE;
            call.when(service.read(consistency), view -> answer.send(new RangeParts(view, range, replies)));
        });
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> observer) {
        Call<PutResponse> call = new Call<>(observer, puts, loops.current());
        call.attempt(() -> write(call, EtcdRequests.put(request), replies::put));
    }

    @Override
    public void deleteRange(DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> observer) {
        Call<DeleteRangeResponse> call = new Call<>(observer, deletes, loops.current());
        call.attempt(() -> write(call, EtcdRequests.delete(request), replies::delete));
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
        Call<TxnResponse> call = new Call<>(observer, txns, loops.current());
        call.attempt(() -> {
            Txn txn = EtcdRequests.txn(request);
            if (txn.isReadOnly()) {
                read(call, txn, EtcdRequests.isSerializable(request), view -> view.read(txn), replies::txn);
            } else {
                write(call, txn, replies::txn);
            }
        });
    }

    @Override
    public void compact(CompactionRequest request, StreamObserver<CompactionResponse> observer) {
        Call<CompactionResponse> call = new Call<>(observer, compactions, loops.current());
        call.attempt(() -> write(call, EtcdRequests.compact(request), replies::compact));
    }

    private <T> void write(Call<T> call, Operation operation, Function<Reply, T> message) {
        loops.current()
                .afterReading(() ->
                        call.attempt(() -> call.when(service.write(operation), reply -> call.answer(reply, message))));
    }

    private <T> void read(
            Call<T> call,
            Operation operation,
            boolean stale,
            Function<ReadView, Reply> reader,
            Function<Reply, T> message) {
        check(operation);
        if (stale) {
            answer(call, operation, Consistency.STALE, reader, message);
        } else {
            loops.current()
                    .afterReading(() ->
                            call.attempt(() -> answer(call, operation, Consistency.LINEARIZABLE, reader, message)));
        }
    }

    private <T> void answer(
            Call<T> call,
            Operation operation,
            Consistency consistency,
            Function<ReadView, Reply> reader,
            Function<Reply, T> message) {
        boolean small = EtcdRequests.isSmall(operation);
        call.when(service.read(consistency), view -> {
            Runnable part = () -> {
                Reply reply = reader.apply(view);
                if (consistency == Consistency.STALE && isFutureRevision(reply)) {
                    // The client has seen the revision at another member: wait until this one has it.
                    answer(call, operation, Consistency.LINEARIZABLE, reader, message);
                } else {
                    call.answer(reply, message);
                }
            };
            if (small) {
                part.run();
            } else if (view.examinesAtMost(operation, LargeReads.SHORT_READ_KEYS)) {
                largeReads.runShort(call, part);
            } else {
                largeReads.run(call, part);
            }
        });
    }

    private static boolean isFutureRevision(Reply reply) {
        return reply instanceof Reply.Failure failure && failure.code() == ErrorCode.FUTURE_REVISION;
    }

    /** Rejects a read that cannot succeed before it waits for a state. The service checks writes. */
    private void check(Operation operation) {
        ErrorCode error = OperationValidator.check(operation, limits);
        if (error != null) {
            throw EtcdErrors.of(error);
        }
    }
}
