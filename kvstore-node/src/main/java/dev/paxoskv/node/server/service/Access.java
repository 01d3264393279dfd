package dev.paxoskv.node.server.service;

import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.fairness.Cost;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.service.auth.ProtectedAdministrationException;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.Authorization;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.FollowState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.ClassOperation;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.QuotaOperation;
import dev.paxoskv.node.statemachine.command.OperationText;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * How services reach the store: with the rights of a request, in its turn, and on the right thread. What it waits for is
 * canceled with the request. Thread-safe; no call blocks.
 */
final class Access {
    /** How often waiting writes look whether a cut-over has ended. */
    private static final long SEALED_TICK_MILLIS = 5;

    private final ReplicatedStore node;

    /** Whether administration needs the certificate of the user root even while authentication is disabled. */
    private final boolean protectsAdministration;

    private final Meter meter;
    private final Turns turns;
    private final Levels levels;
    private final SealedWrites sealed;
    private final MetadataLimit metadata =
            new MetadataLimit(MemoryPlan.ofProcess().metadataBytes());
    private final ReadPool reads = new ReadPool("client-read-", Turns.LIST_THREADS);

    /** A hash reads the whole store, and must not delay other reads. */
    private final ReadPool hashes = new ReadPool("client-hash-", 1);

    Access(ReplicatedStore node, Turns turns, Levels levels, boolean protectsAdministration) {
        this.levels = levels;
        this.turns = turns;
        this.node = node;
        meter = new Meter(node, turns);
        sealed = new SealedWrites(
                () -> follow().phase() == FollowOperation.Phase.SEALED,
                turns.timeoutNanos(),
                System::nanoTime,
                tick -> CompletableFuture.delayedExecutor(SEALED_TICK_MILLIS, TimeUnit.MILLISECONDS)
                        .execute(() -> PeriodicTasks.runGuarded("sealed writes", tick)));
        this.protectsAdministration = protectsAdministration;
    }

    /** The store with all rights. */
    ReplicatedStore node() {
        return node;
    }

    /** The state of following, as far as this node knows. */
    FollowState follow() {
        ReadView state = node.applied();
        return state == null ? FollowState.NEVER : state.follow();
    }

    /** Waits like a write for the end of a cut-over, and fails unless the cluster is live then. */
    CompletableFuture<?> awaitLive(RequestContext request) {
        return sealed.awaitEnd(request).thenRun(() -> {
            ErrorCode rejection = follow().rejection();
            if (rejection != null) {
                throw new StoreException(rejection, 0);
            }
        });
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

    /** The permissions of the client, as far as this node knows. */
    Authorization rights(RequestContext request) {
        return rights(request, node.auth());
    }

    private static Authorization rights(RequestContext request, AuthState auth) {
        requireCheckedLogin(request, auth);
        return Authorization.of(auth, request.principal());
    }

    private static void requireCheckedLogin(RequestContext request, AuthState auth) {
        if (auth.isEnabled() && request.principal().equals(Principal.UNCHECKED)) {
            throw enabledMeanwhile();
        }
    }

    private static RequestException enabledMeanwhile() {
        return new RequestException(
                RequestException.Kind.NOT_SERVING, "authentication was enabled during the request; repeat it");
    }

    /**
     * Requires an administrator, and describes the request for the audit log. For requests that are not commands of the log
     * and do not change the cluster. Without users every client can read all data, so every client may save a snapshot.
     *
     * @return completes after a linearizable read, because this node may not have applied the latest changes of users and
     *     roles. Fails with a {@link DeniedException} if the client is not permitted to do this
     */
    CompletableFuture<Void> administer(RequestContext request, String what) {
        request.audit().administers(what);
        return state(request, Consistency.LINEARIZABLE)
                .thenAccept(view -> view.authorization().requireAdministrator());
    }

    /** The same for changes of the members or the leader. */
    CompletableFuture<Void> administerCluster(RequestContext request, String what) {
        request.audit().administers(what);
        return state(request, Consistency.LINEARIZABLE)
                .thenAccept(view -> requireClusterAdministrator(request, view.auth()));
    }

    /**
     * The same for requests that concern only this node, which may have no cluster or damaged data. So it decides with the
     * users that it knows.
     *
     * @throws DeniedException if the client is not permitted to do this
     */
    void administerNode(RequestContext request, String what) {
        request.audit().administers(what);
        requireClusterAdministrator(request);
    }

    /**
     * Requires the right to change the members, the leader or the users, which may need the certificate of the user root.
     * Decides with the users that this node knows, which may be old.
     *
     * @throws DeniedException if it is not permitted
     * @throws ProtectedAdministrationException if it needs this certificate
     */
    void requireClusterAdministrator(RequestContext request) {
        requireClusterAdministrator(request, node.auth());
    }

    private void requireClusterAdministrator(RequestContext request, AuthState auth) {
        requireRootWithoutUsers(request, auth);
        rights(request, auth).requireAdministrator();
    }

    private void requireRootWithoutUsers(RequestContext request, AuthState auth) {
        if (protectsAdministration
                && !auth.isEnabled()
                && !request.principal().equals(Principal.ofCertificate(AuthState.ROOT))) {
            throw new ProtectedAdministrationException();
        }
    }

    /** Executes an operation, and continues on the thread of the request. */
    <R extends Reply> CompletableFuture<R> write(RequestContext request, Operation operation, Class<R> type) {
        request.counts(meter, operation, true);
        return propose(request, operation)
                .thenApplyAsync(reply -> StoreException.unlessFailed(reply, type), request.thread());
    }

    /** A client that has not logged in is rejected here, since its commands would only fill the log. */
    CompletableFuture<Reply> propose(RequestContext request, Operation operation) {
        if (isAudited(operation)) {
            request.audit().administers(OperationText.of(operation));
        }
        if (!isProtected(operation)) {
            return writeAtLevel(request, operation);
        }
        if (!protectsAdministration) {
            return writeIfItFits(request, operation);
        }
        return request.await(node.read(Consistency.LINEARIZABLE)).thenCompose(view -> {
            requireRootWithoutUsers(request, view.auth());
            return writeIfItFits(request, operation);
        });
    }

    private CompletableFuture<Reply> writeIfItFits(RequestContext request, Operation operation) {
        return metadata.admit(node.applied(), operation, () -> writeAtLevel(request, operation), () -> {
            rights(request).requireAdministrator();
            ErrorCode invalid = OperationValidator.check(operation, Limits.DEFAULT);
            return CompletableFuture.completedFuture(new Reply.Failure(
                    invalid == null ? ErrorCode.METADATA_TOO_LARGE : invalid,
                    node.status().revision()));
        });
    }

    /** Proposes an operation without an entry of its own in the audit log. */
    CompletableFuture<Reply> writeAtLevel(RequestContext request, Operation operation) {
        return levels.write(
                () -> sealed.write(request, operation, () -> writeAsClient(request, operation)),
                second -> request.hold(Cost.bytes(operation), second));
    }

    /** The revisions and reports of a follower would flood the audit log. */
    private static boolean isAudited(Operation operation) {
        return operation instanceof FollowOperation
                ? operation instanceof FollowOperation.SetFollowState
                        || operation instanceof FollowOperation.Evidence
                        || operation instanceof FollowOperation.ReplaceUsers
                : isProtected(operation) || operation instanceof Compact;
    }

    /** Compaction is not protected, because clients such as the API server of Kubernetes do it themselves. */
    private static boolean isProtected(Operation operation) {
        return operation instanceof AuthOperation
                || operation instanceof QuotaOperation
                || operation instanceof ClassOperation
                || operation instanceof FollowOperation;
    }

    /** Always names a known user, because authentication may be enabled before the operation takes effect. */
    private CompletableFuture<Reply> writeAsClient(RequestContext request, Operation operation) {
        Principal client = request.principal();
        if (!client.user().isEmpty()) {
            return turns.write(request, new OnBehalf(client, operation));
        }
        if (!node.auth().isEnabled()) {
            return client.equals(Principal.UNCHECKED)
                    ? writeUnchecked(request, operation)
                    : turns.write(request, operation);
        }
        if (client.equals(Principal.UNCHECKED)) {
            return CompletableFuture.failedFuture(enabledMeanwhile());
        }
        ErrorCode error = OperationValidator.check(operation, Limits.DEFAULT.with(turns.largestRequest()));
        ErrorCode rejection = client.equals(Principal.ANONYMOUS) ? ErrorCode.USER_NAME_EMPTY : ErrorCode.INVALID_TOKEN;
        return CompletableFuture.completedFuture(new Reply.Failure(
                error == null ? rejection : error, node.status().revision()));
    }

    /** The store rejects the operation if authentication is enabled before the operation takes effect. */
    private CompletableFuture<Reply> writeUnchecked(RequestContext request, Operation operation) {
        if (operation instanceof AddUser add && add.name().isEmpty()) {
            return turns.write(request, operation); // has the same error for another reason
        }
        return turns.write(request, operation).thenApply(reply -> {
            if (reply instanceof Reply.Failure failure && failure.code() == ErrorCode.USER_NAME_EMPTY) {
                throw enabledMeanwhile();
            }
            return reply;
        });
    }

    /** A state that rejects what the client may not read. The verdict counts after the wait, which may have changed it. */
    CompletableFuture<ReadView> state(RequestContext request, Consistency consistency) {
        Principal client = request.principal();
        boolean isMovable = consistency == Consistency.LINEARIZABLE && request.isMovable();
        return request.await(isMovable ? node.readUnlessObstructed(client) : node.read(consistency, client))
                .thenCompose(view -> underVerdict(request, view));
    }

    private CompletableFuture<ReadView> underVerdict(RequestContext request, ReadView view) {
        CompletableFuture<?> hold = node.hold();
        if (hold != null) {
            return hold.thenCompose(_ -> underVerdict(request, view));
        }
        Exclusion exclusion = node.exclusion();
        if (exclusion != null) {
            throw Failures.excluded(exclusion.text());
        }
        requireCheckedLogin(request, view.auth());
        return CompletableFuture.completedFuture(view);
    }

    /** Prepares an answer in {@link Parts}, each of which takes a turn. */
    <T> CompletableFuture<T> open(RequestContext request, Consistency consistency, Function<ReadView, T> reader) {
        return state(request, consistency).thenApplyAsync(reader, request.thread());
    }

    /** Runs a short read on the thread of the request. Only one that {@linkplain #counts reads keys} needs a turn. */
    <T> CompletableFuture<T> read(RequestContext request, Consistency consistency, Function<ReadView, T> reader) {
        CompletableFuture<ReadView> state = state(request, consistency);
        return request.operation() == null
                ? state.thenApplyAsync(reader, request.thread())
                : state.thenCompose(view -> new ReadTurn<>(
                                turns,
                                request,
                                ReadTurn.Kind.KEY,
                                OptionalLong.of(0),
                                request.queue(),
                                _ -> readFrom(view, request, reader))
                        .take());
    }

    /** Runs a read of many keys on the threads for long reads. */
    <T> CompletableFuture<T> readLong(RequestContext request, Consistency consistency, Function<ReadView, T> reader) {
        return state(request, consistency).thenCompose(view -> list(request, OptionalLong.empty(), view, reader));
    }

    /** The same with a state. The reader can run twice: see {@link ReadTurn}. */
    <T> CompletableFuture<T> list(
            RequestContext request, OptionalLong keys, ReadView view, Function<ReadView, T> reader) {
        return new ReadTurn<>(
                        turns,
                        request,
                        ReadTurn.Kind.KEYS,
                        keys,
                        reads.forTurns(),
                        _ -> readFrom(view, request, reader))
                .take();
    }

    /**
     * Runs a long read that reserves the memory for its answer before it builds that, so that the threads never build more than fits.
     *
     * @param reader returns nothing if its reservation has failed, and runs again when there is room
     */
    <T> CompletableFuture<T> readReserving(
            RequestContext request, Consistency consistency, BiFunction<ReadView, LongPredicate, Optional<T>> reader) {
        return state(request, consistency)
                .thenCompose(view -> part(
                        request,
                        ReadTurn.Kind.FIRST_PART,
                        reserve -> readFrom(view, request, state -> reader.apply(state, reserve))))
                .thenApply(Optional::orElseThrow);
    }

    <T> CompletableFuture<T> part(RequestContext request, ReadTurn.Kind kind, Function<LongPredicate, T> read) {
        return new ReadTurn<>(turns, request, kind, OptionalLong.empty(), reads.forTurns(), read).take();
    }

    /** A state expires while its read waits for long. Any later one of this node is as linearizable, and is ready at once. */
    private <T> T readFrom(ReadView view, RequestContext request, Function<ReadView, T> reader) {
        try {
            return reader.apply(view);
        } catch (ReadView.ExpiredException expired) {
            ReadView later = state(request, Consistency.STALE).getNow(view);
            if (later.appliedSlot() < view.appliedSlot()) {
                throw expired;
            }
            return reader.apply(later);
        }
    }

    void close() {
        reads.stop();
        hashes.stop();
    }
}
