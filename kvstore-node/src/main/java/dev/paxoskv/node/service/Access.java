package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.service.lock.StoreException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** How services reach the store: with the rights of a request, and on the right thread. */
final class Access {
    private final KeyValueService node;
    private final boolean protectsAdministration;
    private final Meter meter;
    private final ReadPool reads =
            new ReadPool("client-read-", Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 4));

    /** A hash reads the whole store, and must not delay other reads. */
    private final ReadPool hashes = new ReadPool("client-hash-", 1);

    Access(KeyValueService node, boolean protectsAdministration) {
        this.node = node;
        meter = new Meter(node);
        this.protectsAdministration = protectsAdministration;
    }

    /** The store with all rights. */
    KeyValueService node() {
        return node;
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
        return new AuthorizedStore(node, request, protectsAdministration);
    }

    /** Executes an operation, and continues on the thread of the request. */
    <R extends Reply> CompletableFuture<R> write(RequestContext request, Operation operation, Class<R> type) {
        request.counts(meter, operation, true);
        return store(request)
                .write(operation)
                .thenApplyAsync(reply -> StoreException.unlessFailed(reply, type), request.thread());
    }

    /** Runs a read of a few keys on the thread of the request. */
    <T> CompletableFuture<T> read(RequestContext request, Consistency consistency, Function<ReadView, T> reader) {
        return store(request).read(consistency).thenApplyAsync(reader, request.thread());
    }

    /** Runs a read of many keys on the threads for long reads. */
    <T> CompletableFuture<T> readLong(RequestContext request, Consistency consistency, Function<ReadView, T> reader) {
        return store(request).read(consistency).thenCompose(view -> reads.run(request, () -> reader.apply(view)));
    }

    void close() {
        reads.stop();
        hashes.stop();
    }
}
