package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.scope.Scope;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Tells streams when this node has lost its leader for longer than an election takes, or when its state is stale. Thread-safe; idle
 * without streams.
 */
final class LeaderLoss {

    static final long CHECK_MILLIS = 500;

    private static final int CHECKS = 6;

    private final BooleanSupplier isCutOff;
    private final BooleanSupplier isStale;
    private final Executor nextCheck;
    private final Set<Runnable> streams = new HashSet<>();
    private boolean checking;

    LeaderLoss(BooleanSupplier isCutOff, BooleanSupplier isStale, Executor nextCheck) {
        this.isStale = isStale;
        this.isCutOff = isCutOff;
        this.nextCheck = nextCheck;
    }

    /** Runs a task at most once, on any thread, unless the scope ends first. */
    void tell(Scope stream, Runnable lost) {
        add(lost);
        stream.onEnd(() -> remove(lost));
    }

    private synchronized void add(Runnable lost) {
        streams.add(lost);
        if (!checking) {
            schedule(0);
        }
    }

    private synchronized void remove(Runnable lost) {
        streams.remove(lost);
    }

    private synchronized void schedule(int failed) {
        checking = !streams.isEmpty();
        if (checking) {
            nextCheck.execute(() -> check(failed));
        }
    }

    private void check(int failedBefore) {
        int failed = failedBefore;
        List<Runnable> ended;
        try {
            failed = isCutOff.getAsBoolean() ? failedBefore + 1 : 0;
            ended = failed >= CHECKS || isStale.getAsBoolean() ? takeAll() : List.of();
        } finally {
            schedule(failed);
        }
        ended.forEach(Runnable::run);
    }

    private synchronized List<Runnable> takeAll() {
        List<Runnable> all = List.copyOf(streams);
        streams.clear();
        return all;
    }
}
