package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.service.lock.StoreException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** How services reach the store: with the rights of a request, in its turn, and on the right thread. */
final class Access {
    private final KeyValueService node;
    private final boolean protectsAdministration;
    private final Meter meter;
    private final Turns turns;
    private final ReadPool reads = new ReadPool("client-read-", Turns.LIST_THREADS);

    /** A hash reads the whole store, and must not delay other reads. */
    private final ReadPool hashes = new ReadPool("client-hash-", 1);

    Access(KeyValueService node, Turns turns, boolean protectsAdministration) {
        this.turns = turns;
        this.node = node;
        meter = new Meter(node, turns);
        this.protectsAdministration = protectsAdministration;
    }

    /** The store with all rights. */
    KeyValueService node() {
        return node;
    }

    Turns turns() {
        return turns;
    }

    Meter meter() {
        return meter;
    }

    /** Counts a request as this read when it ends. */
    void counts(RequestContext request, Operation read) {
        request.counts(meter, read, false);
    }

    ReadPool reads() {
        return reads;
    }

    ReadPool hashes() {
        return hashes;
    }

    AuthorizedStore store(RequestContext request) {
        return new AuthorizedStore(node, turns, request, protectsAdministration);
    }

    /** Executes an operation, and continues on the thread of the request. */
    <R extends Reply> CompletableFuture<R> write(RequestContext request, Operation operation, Class<R> type) {
        request.counts(meter, operation, true);
        return store(request)
                .write(operation)
                .thenApplyAsync(reply -> StoreException.unlessFailed(reply, type), request.thread());
    }

    /** Prepares an answer in {@link Parts}, each of which takes a turn. */
    <T> CompletableFuture<T> open(RequestContext request, Consistency consistency, Function<ReadView, T> reader) {
        return store(request).read(consistency).thenApplyAsync(reader, request.thread());
    }

    /** Runs a short read on the thread of the request. Only one that {@linkplain #counts reads keys} needs a turn. */
    <T> CompletableFuture<T> read(RequestContext request, Consistency consistency, Function<ReadView, T> reader) {
        CompletableFuture<ReadView> state = store(request).read(consistency);
        return request.operation() == null
                ? state.thenApplyAsync(reader, request.thread())
                : state.thenCompose(view -> ReadTurn.ofKey(turns, request, () -> reader.apply(view)));
    }

    /** Runs a read of many keys on the threads for long reads. */
    <T> CompletableFuture<T> readLong(RequestContext request, Consistency consistency, Function<ReadView, T> reader) {
        return store(request)
                .read(consistency)
                .thenCompose(view -> list(request, OptionalLong.empty(), false, () -> reader.apply(view)));
    }

    /** See {@link ReadTurn#ofKeys}. */
    <T> CompletableFuture<T> list(RequestContext request, OptionalLong keys, boolean continues, Supplier<T> read) {
        return ReadTurn.ofKeys(turns, request, keys, continues, reads.forTurns(), read);
    }

    void close() {
        reads.stop();
        hashes.stop();
    }
}
