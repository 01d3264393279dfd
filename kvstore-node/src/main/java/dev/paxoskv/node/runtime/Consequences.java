package dev.paxoskv.node.runtime;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Advice;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.scope.PeriodicTasks;
import dev.paxoskv.node.watch.Watches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jboss.logging.Logger;

/** Makes the whole node obey its {@link Verdict}. Thread-safe. */
final class Consequences implements Consumer<Verdict>, AutoCloseable {
    private static final Logger LOG = Logger.getLogger(Consequences.class);

    /** Meanwhile, open requests get their answers, peers learn the cause, and members that lag are corrected by others. */
    private static final Duration BEFORE_EXIT = Duration.ofSeconds(3);

    private final StartupGate gate;
    private final Watches watches;
    private final Runnable dismissClients;
    private final Consumer<MemberId> onDifference;
    private final IntConsumer exit;
    private final ScheduledExecutorService thread;
    private Verdict obeyed = Verdict.IN;
    private final List<Future<?>> planned = new ArrayList<>();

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
        gate.obey(verdict);
        thread.execute(() -> PeriodicTasks.runGuarded("verdict", () -> draw(verdict)));
    }

    private void draw(Verdict verdict) {
        Verdict before = obeyed;
        obeyed = verdict;
        verdict.differing().stream()
                .filter(member -> !before.differing().contains(member))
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
    }
}
