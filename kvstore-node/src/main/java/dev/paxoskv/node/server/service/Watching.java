package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.watch.ProgressRule;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tells clients about changes of keys. */
public final class Watching {
    private final Access access;
    private final Watches watches;
    private final LeaderLoss leaderLoss;

    Watching(Access access, Watches watches) {
        this.access = access;
        this.watches = watches;
        watches.onExcess(new WatcherShedding(watches, access.meter().streams())::schedule);
        leaderLoss = new LeaderLoss(
                access.turns()::isCutOff,
                access.turns()::isStale,
                check -> CompletableFuture.delayedExecutor(
                                LeaderLoss.CHECK_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(() -> PeriodicTasks.runGuarded("leader loss", check)));
    }

    /** Runs a task on the thread of a request, if this node has no leader for three seconds, or is stale, while the request is open. */
    public void onLeaderLoss(RequestContext request, Runnable lost) {
        leaderLoss.tell(request.scope(), () -> request.thread().execute(lost));
    }

    public ProgressRule progressRule() {
        return watches.progressRule();
    }

    /**
     * Opens the stream of a client, without watchers. It is closed with the scope of the request at the latest.
     *
     * @param thread runs all code of the stream; it must queue a task, also if its own thread submits it
     */
    public <M> Subscription<M> open(RequestContext request, Executor thread, Subscription.Client<M> client) {
        Subscription<M> stream = new Subscription<>(access, watches, request, thread, client);
        access.meter().streams().add(stream);
        request.scope().onEnd(stream::close);
        return stream;
    }

    /**
     * Checks a request for a client that needs its rejection before the stream starts. A node without a leader waits
     * for the next one like a linearizable read, and fails like it.
     *
     * @param firstRevision 0 for the next one
     * @return the revision of the store
     */
    public CompletableFuture<Long> admit(
            RequestContext request, byte[] from, byte @Nullable [] to, long firstRevision) {
        // another member may just have granted the permission
        boolean denied = access.rights(request).checkRead(from, to) == ErrorCode.PERMISSION_DENIED;
        boolean waits = denied || access.turns().isCutOff() || access.turns().isStale();
        Consistency consistency = waits ? Consistency.LINEARIZABLE : Consistency.STALE;
        return access.read(request, consistency, view -> {
            view.authorization().requireRead(from, to);
            if (firstRevision != 0 && firstRevision < view.compactRevision()) {
                throw new StoreException(ErrorCode.COMPACTED, view.revision());
            }
            return view.revision();
        });
    }
}
