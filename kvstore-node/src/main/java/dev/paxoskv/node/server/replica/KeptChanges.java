package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.statemachine.StateMachine;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Lets the store keep compacted changes until the undo history has them, but not for long. */
public final class KeptChanges {
    private static final Logger LOG = Logger.getLogger(KeptChanges.class);

    /** After this time, compacted changes are freed anyway, because the store needs their space. */
    static final Duration LONGEST_DELAY = Duration.ofMinutes(2);

    private final LongSupplier nanoTime;

    /** Null if there is no undo history. */
    private volatile @Nullable Long released;

    /** A compacted revision, and since when the applier has known that. */
    private long awaited;

    private long awaitedNanos;
    private long givenUp;

    public KeptChanges(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Lets compaction free the changes up to a revision, and no later ones. Thread-safe. */
    public void release(long revision) {
        released = revision;
    }

    /** Passes that on to a state machine, on the applier's thread. Returns whether compaction can free more now. */
    public boolean applyTo(StateMachine machine) {
        Long recorded = released;
        if (recorded == null) {
            return machine.keepChangesAfter(null);
        }
        long compacted = machine.view().compactRevision();
        if (awaited <= Math.max(recorded, givenUp)) {
            awaited = compacted;
            awaitedNanos = nanoTime.getAsLong();
        } else if (nanoTime.getAsLong() - awaitedNanos >= LONGEST_DELAY.toNanos()) {
            LOG.warnf(
                    "the undo history loses the changes up to revision %d, because it has not recorded them in time",
                    compacted);
            givenUp = compacted;
        }
        return machine.keepChangesAfter(Math.max(recorded, givenUp));
    }
}
