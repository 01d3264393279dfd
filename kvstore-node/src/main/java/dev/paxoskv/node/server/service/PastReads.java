package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.undo.Reach;
import dev.paxoskv.node.server.undo.UndoHistory;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.undo.History;
import dev.paxoskv.node.undo.MissingHistoryException;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How services read the past of keys: from the store, and before its compacted revision from the undo history. Thread-safe. */
final class PastReads {
    /** After a start or an erasure, the history is whole again within these pauses, unless it has to be copied. */
    private static final int RETRIES = 5;

    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Access access;
    private final Supplier<@Nullable UndoHistory> undo;

    /** @param undo null if the member keeps none */
    PastReads(Access access, Supplier<@Nullable UndoHistory> undo) {
        this.access = access;
        this.undo = undo;
    }

    @Nullable UndoHistory undo() {
        return undo.get();
    }

    /** Runs a read of revisions, times and authors, on the threads for long reads. */
    <T> CompletableFuture<T> ofChanges(RequestContext request, Consistency consistency, Function<History, T> reader) {
        return patiently(
                RETRIES,
                () -> access.readLong(request, consistency, view -> {
                    view.authorization().requireLogin();
                    return reader.apply(history(request, view));
                }));
    }

    /** The same for a linearizable read of values that were replaced after a revision. */
    <T> CompletableFuture<T> ofValues(RequestContext request, long after, Function<History, T> reader) {
        return patiently(
                RETRIES,
                () -> stateForValues(request, after)
                        .thenCompose(view -> access.list(
                                request, OptionalLong.empty(), view, state -> reader.apply(history(request, state)))));
    }

    private <T> CompletableFuture<T> patiently(int retries, Supplier<CompletableFuture<T>> read) {
        UndoHistory files = undo();
        boolean mayPass = retries > 0 && files != null && files.isIncomplete();
        return explained(read.get())
                .exceptionallyCompose(failure -> mayPass
                                && failure.getCause() instanceof RequestException rejected
                                && rejected.kind() == RequestException.Kind.NOT_SERVING
                        ? new CompletableFuture<Boolean>()
                                .completeOnTimeout(true, PAUSE.toMillis(), TimeUnit.MILLISECONDS)
                                .thenComposeAsync(_ -> patiently(retries - 1, read))
                        : CompletableFuture.failedFuture(failure));
    }

    /** Returns a state whose {@link #history} shows no erased value after a revision. An erasure ends with a compaction. */
    CompletableFuture<ReadView> stateForValues(RequestContext request, long after) {
        return access.state(request, Consistency.LINEARIZABLE).thenCompose(view -> {
            view.authorization().requireLogin();
            UndoHistory files = undo();
            return files == null || after >= view.compactRevision()
                    ? CompletableFuture.completedFuture(view)
                    : files.learnErasures().thenApply(_ -> view);
        });
    }

    /** The failures of its reads must be {@link #explained}. */
    History history(RequestContext request, ReadView view) {
        UndoHistory files = undo();
        return files == null ? History.of(view) : files.history(view, request::requireClient);
    }

    /** For an answer that begins where the history does: rejects it while older changes may still arrive. */
    void requireWhole(History history) {
        UndoHistory files = undo();
        if (files != null && history.oldest() > 1 && files.isIncomplete()) {
            throw UndoHistory.incomplete();
        }
    }

    Reach reach(ReadView view) {
        UndoHistory files = undo();
        return files == null ? Reach.ofStore(view) : files.reach(files.history(view, () -> {}));
    }

    /** Turns the lack of changes into an error that sends the client to another member, or says what has ended the history. */
    <T> CompletableFuture<T> explained(CompletableFuture<T> read) {
        return read.exceptionallyCompose(thrown -> {
            Throwable failure =
                    thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
            UndoHistory files = undo();
            return (files == null ? CompletableFuture.completedFuture(failure) : files.explain(failure))
                    .thenCompose(error -> error instanceof MissingHistoryException missing
                            ? access.node()
                                    .read(Consistency.STALE)
                                    .thenCompose(
                                            view -> CompletableFuture.<T>failedFuture(tooOld(missing, reach(view))))
                            : CompletableFuture.<T>failedFuture(error));
        });
    }

    private static RuntimeException tooOld(MissingHistoryException missing, Reach reach) {
        if (reach.has(missing)) {
            return UndoHistory.incomplete(); // it has just arrived
        }
        Long millis = reach.millis();
        return new TimeException(
                TimeException.Kind.BEFORE_START,
                missing.getMessage() + " is before the history, which reaches back to revision " + reach.revision()
                        + (millis == null ? "" : " and " + Instant.ofEpochMilli(millis)) + ": "
                        + (reach.revision() == 1 ? Reach.EMPTY_BEFORE : reach.reason()));
    }
}
