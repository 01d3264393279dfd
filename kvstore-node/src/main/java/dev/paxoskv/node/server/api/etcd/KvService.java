package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.ByteString;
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
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.service.KeyValues;
import dev.paxoskv.node.server.service.KeyValues.RangePart;
import dev.paxoskv.node.server.service.KeyValues.RangeRest;
import dev.paxoskv.node.server.service.Maintenance;
import dev.paxoskv.node.server.service.Parts;
import dev.paxoskv.node.server.service.RequestContext;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** etcd's service {@code KV}. */
final class KvService extends KVGrpc.KVImplBase {

    private final KeyValues keyValues;
    private final Maintenance maintenance;
    private final EtcdReplies replies;
    private final Calls.Kind ranges;
    private final Calls.Kind streams;
    private final Calls.Kind puts;
    private final Calls.Kind deletes;
    private final Calls.Kind txns;
    private final Calls.Kind compactions;

    KvService(Calls calls) {
        keyValues = calls.services().keyValues();
        maintenance = calls.services().maintenance();
        replies = new EtcdReplies(calls.headers());
        ranges = calls.of("range");
        streams = calls.of("range_stream");
        puts = calls.of("put");
        deletes = calls.of("delete_range");
        txns = calls.of("txn");
        compactions = calls.of("compact");
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
        @SuppressWarnings("unchecked") // only a transport that knows pieces gets them
        StreamObserver<Object> ofEitherKind = (StreamObserver<Object>) (StreamObserver<?>) observer;
        Call<Object> call = ranges.begin(ofEitherKind);
        read(
                call,
                request.getSerializable(),
                context -> keyValues.splitRange(
                        context,
                        EtcdRequests.range(request),
                        consistency(request.getSerializable()),
                        reply -> new Handoff<>(replies.range(reply)),
                        RangeEncoding.ENTRIES),
                range -> send(call, range.head().take(), range.rest()));
    }

    private static void send(Call<Object> call, RangeResponse head, @Nullable RangeRest rest) {
        if (rest == null) {
            call.send(head);
            return;
        }
        ByteString end = RangeEncoding.end(head);
        call.stream(
                RangeEncoding.start(head, rest.encodedBytes()),
                source(rest.pieces(), part -> RangeEncoding.piece(part, end)));
    }

    private static <T> StreamedAnswer.Source<RangePart, T> source(
            Parts<RangePart> parts, Function<RangePart, T> message) {
        return new StreamedAnswer.Source<>(parts, message, RangePart::last, RangePart::readsAhead);
    }

    /** Like {@link #range}, but in parts. Kubernetes uses it for lists. */
    @Override
    public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
        streams.begin(observer).stream(context -> keyValues.stream(
                        context,
                        EtcdRequests.rangeInKeyOrder(request),
                        consistency(request.getSerializable()),
                        RangeEncoding.ENTRIES)
                .thenApply(parts -> source(parts, replies::part)));
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> observer) {
        puts.begin(observer)
                .answerInBatch(context ->
                        keyValues.write(context, EtcdRequests.put(request)).thenApply(replies::put));
    }

    @Override
    public void deleteRange(DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> observer) {
        deletes.begin(observer)
                .answerInBatch(context ->
                        keyValues.write(context, EtcdRequests.delete(request)).thenApply(replies::delete));
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {

        boolean stale = EtcdRequests.isSerializable(request);
        Call<TxnResponse> call = txns.begin(observer);
        read(
                call,
                stale,
                context -> keyValues.txn(
                        context,
                        EtcdRequests.txn(request),
                        consistency(stale),
                        reply -> new Handoff<>(replies.txn(reply))),
                reply -> call.send(reply.take()));
    }

    /** The data is always deleted in the background, whether or not the client asks to wait for it. */
    @Override
    public void compact(CompactionRequest request, StreamObserver<CompactionResponse> observer) {
        compactions
                .begin(observer)
                .answer(context -> maintenance.compact(context, request.getRevision()), replies::compact);
    }

    /** A stale read waits for nothing, so it gains nothing from a batch. */
    private static <V> void read(
            Call<?> call, boolean stale, Function<RequestContext, CompletableFuture<V>> work, Consumer<V> next) {
        if (stale) {
            call.run(work, next);
        } else {
            call.runInBatch(work, next);
        }
    }

    private static Consistency consistency(boolean serializable) {
        return serializable ? Consistency.STALE : Consistency.LINEARIZABLE;
    }
}
