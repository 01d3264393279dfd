package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Advice;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.watch.Watches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Makes the whole node obey its {@link Verdict}. Thread-safe. */
final class Consequences implements Consumer<Verdict>, AutoCloseable {
    private static final Logger LOG = Logger.getLogger(Consequences.class);

    /** Meanwhile, open requests get their answers, peers learn the cause, and members that lag are corrected by others. */
    private static final Duration BEFORE_EXIT = Duration.ofSeconds(3);

    /** How long a node holds its answers for a confirmation: enough for a new connection to a member, and a probe on it. */
    private static final Duration LONGEST_HOLD = Duration.ofSeconds(3);

    private final StartupGate gate;
    private final Watches watches;
    private final Runnable dismissClients;
    private final Consumer<MemberId> onDifference;
    private final IntConsumer exit;
    private final ScheduledExecutorService thread;
    private Verdict obeyed = Verdict.IN;
    private final List<Future<?>> planned = new ArrayList<>();

    /** Whether the node may have clients that are worth a hold. Guarded by this, like the next two fields. */
    private boolean serving;

    /** The verdict that takes effect unless another one comes in time; null outside a hold. */
    private @Nullable Verdict postponed;

    private CompletableFuture<Void> hold = CompletableFuture.completedFuture(null);

    /**
     * Creates the consequences for a node that is in.
     *
     * @param exit gets an exit code when an exclusion is final
     * @param thread a single one, which drops tasks after its end
     */
    Consequences(
            StartupGate gate,
            Watches watches,
            Runnable dismissClients,
            Consumer<MemberId> onDifference,
            IntConsumer exit,
            ScheduledExecutorService thread) {
        this.gate = gate;
        this.watches = watches;
        this.dismissClients = dismissClients;
        this.onDifference = onDifference;
        this.exit = exit;
        this.thread = thread;
    }

    /** New requests obey at once. The rest follows on another thread, because the caller holds locks. */
    @Override
    public synchronized void accept(Verdict verdict) {
        if (serving && verdict.awaitsConfirmation() && !thread.isShutdown()) {
            postpone(verdict);
        } else {
            enforce(verdict);
        }
    }

    /** A healthy member often hears a damaged one a moment before it hears those that agree with it. */
    private void postpone(Verdict verdict) {
        if (postponed == null) {
            CompletableFuture<Void> begun = new CompletableFuture<>();
            hold = begun;
            gate.holdUntil(begun);
            watches.holdUntil(begun);
            var _ = thread.schedule(() -> giveUp(begun), LONGEST_HOLD.toMillis(), TimeUnit.MILLISECONDS);
        }
        postponed = verdict;
    }

    @SuppressWarnings("ReferenceEquality") // this very hold
    private synchronized void giveUp(CompletableFuture<Void> expired) {
        if (postponed != null && hold == expired) {
            enforce(postponed);
        }
    }

    private void enforce(Verdict verdict) {
        serving = !verdict.isOut();
        postponed = null;
        gate.obey(verdict);
        thread.execute(() -> PeriodicTasks.runGuarded("verdict", () -> draw(verdict)));
        // afterwards, so that the streams of a node that is out end before they get the held events
        CompletableFuture<Void> ended = hold;
        thread.execute(() -> ended.complete(null));
    }

    private void draw(Verdict verdict) {
        Verdict before = obeyed;
        obeyed = verdict;
        verdict.contradicting().stream()
                .filter(member -> !before.contradicting().contains(member))
                .forEach(this::differs);
        Exclusion exclusion = verdict.exclusion();
        if (Objects.equals(exclusion, before.exclusion())) {
            return;
        }
        planned.forEach(task -> task.cancel(false));
        planned.clear();
        if (exclusion == null) {
            if (!isOfFormation(before)) {
                LOG.info("this node serves again, because the cause of its exclusion has gone");
            }
            return;
        }
        if (!isOfFormation(verdict) && !before.isOutFor(exclusion.cause())) {
            LOG.logf(
                    exclusion.cause() == Cause.REMOVED ? Logger.Level.WARN : Logger.Level.ERROR,
                    "this node serves no clients: %s",
                    exclusion.text());
        }
        dismiss();
        planned.add(PeriodicTasks.repeatOn(thread, "dismissal", Duration.ofSeconds(1), this::dismiss));
        if (exclusion.isFinal()) {
            // as in etcd, a removal is no failure
            int code = exclusion.cause() == Cause.REMOVED ? 0 : 1;
            planned.add(thread.schedule(() -> exit.accept(code), BEFORE_EXIT.toMillis(), TimeUnit.MILLISECONDS));
        }
    }

    /** The formation logs its own progress. */
    private static boolean isOfFormation(Verdict verdict) {
        return verdict.isOutFor(Cause.NOT_ADDED) || verdict.isOutFor(Cause.WIPED);
    }

    private void dismiss() {
        if (gate.exclusion() != null) {
            dismissClients.run();
            watches.endAll();
        }
    }

    private void differs(MemberId member) {
        LOG.errorf(
                "alarm CORRUPT: %s",
                Advice.difference(member, List.of(gate.status().member())));
        onDifference.accept(member);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        CompletableFuture<Void> last;
        synchronized (this) {
            last = hold;
            giveUp(last);
        }
        if (!last.isDone()) {
            watches.endAll();
            last.complete(null);
        }
    }
}
