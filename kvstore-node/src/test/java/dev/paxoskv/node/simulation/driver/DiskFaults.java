package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.data.storage.mvstore.SimulatedVolume;
import dev.paxoskv.node.data.storage.mvstore.SimulatedVolume.Request;
import dev.paxoskv.node.data.storage.mvstore.StoreFile;
import dev.paxoskv.node.simulation.SeededRandom;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Controls the duration and the failures of one node's disk requests. */
final class DiskFaults implements SimulatedVolume.Faults {
    private static final long POLL_NANOS = 1_000_000;

    private final Scheduler scheduler;
    private final SeededRandom dice;
    private final long usualNanos;
    private final ThreadLocal<Boolean> undisturbed = ThreadLocal.withInitial(() -> false);
    private long slowNanos;
    private boolean hangs;
    private long storeSyncNanos;
    private @Nullable Request failing;
    private @Nullable Runnable duringNextSync;
    private boolean hasFailed;
    private boolean hasEverFailed;

    /**
     * Creates a healthy disk.
     *
     * @param usualNanos the maximum duration of a sync
     */
    DiskFaults(Scheduler scheduler, SeededRandom dice, long usualNanos) {
        this.scheduler = scheduler;
        this.dice = dice;
        this.usualNanos = usualNanos;
    }

    @Override
    public void before(Request request, String file) throws IOException {
        if (undisturbed.get()) {
            return;
        }
        scheduler.preempt();
        if (request == Request.SYNC) {
            sync(dice.between(usualNanos / 4, usualNanos)
                    + slowNanos
                    + (file.equals(StoreFile.NAME) ? storeSyncNanos : 0));
        }
        while (hangs) {
            scheduler.sleep(POLL_NANOS);
        }
        if (request == failing) {
            hasFailed = true;
            hasEverFailed = true;
            throw new IOException("Input/output error");
        }
    }

    private void sync(long nanos) {
        Runnable event = duringNextSync;
        if (event != null) {
            scheduler.after(dice.between(0L, nanos), () -> {
                if (event.equals(duringNextSync)) {
                    duringNextSync = null;
                    event.run();
                }
            });
        }
        scheduler.sleep(nanos);
    }

    /** Runs a check of the simulation itself, whose reads neither wait nor fail. */
    <T> T undisturbed(Supplier<T> check) {
        undisturbed.set(true);
        try {
            return check.get();
        } finally {
            undisturbed.set(false);
        }
    }

    /** Runs an event during the next sync, when a crash can lose the most data. */
    void duringNextSync(Runnable event) {
        duringNextSync = event;
    }

    /** Delays each sync by this time. */
    void slow(long nanos) {
        slowNanos = nanos;
    }

    /** Delays each sync of the store file by this time, so that checkpoints take as long as large ones. */
    void slowCheckpoints(long nanos) {
        storeSyncNanos = nanos;
    }

    /** Blocks all requests. */
    void hang() {
        hangs = true;
    }

    /** Makes all requests of this kind fail. */
    void fail(Request request) {
        failing = request;
    }

    void heal() {
        slowNanos = 0;
        hangs = false;
        failing = null;
        duringNextSync = null;
    }

    /** Whether a request of the current process has failed. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Whether a request has ever failed. */
    boolean hasEverFailed() {
        return hasEverFailed;
    }

    /** Resets {@link #hasFailed} for a new process. */
    void restarted() {
        hasFailed = false;
    }
}
