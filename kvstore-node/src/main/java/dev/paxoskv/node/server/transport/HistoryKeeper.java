package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.data.codec.StandingCodec;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.paxos.standing.Standing.State;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the state of a {@link SharedStanding} across restarts. It saves changes on a thread of its own, so that neither a
 * start nor a vote waits for it, and a full volume only delays it. Thread-safe.
 */
public final class HistoryKeeper implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(HistoryKeeper.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration END_LIMIT = Duration.ofSeconds(5);

    /** On a slow disk, the pause is this many times as long as a save, up to {@link #LONGEST_INTERVAL}. */
    private static final int PAUSE_PER_SAVE = 50;

    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(1);

    private final MemberId member;
    private final Writer writer;
    private final SharedStanding standing;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread;
    private volatile boolean closed;
    private @Nullable State saved;
    private boolean failing;

    /** Reads the saved bytes; none if nothing was saved. */
    public interface Reader {
        byte[] read() throws IOException;
    }

    /** Replaces the saved bytes atomically and durably. */
    public interface Writer {
        void write(byte[] bytes) throws IOException;
    }

    /**
     * Reads the saved state. Call it before the replica starts.
     *
     * @param journalEnd the durable end of the journal
     */
    public HistoryKeeper(MemberId member, LongSupplier journalEnd, Reader reader, Writer writer) {
        this.member = member;
        this.writer = writer;
        standing = new SharedStanding(member, load(member, reader), journalEnd);
        standing.follow(_ -> wakeUps.release());
        thread = Thread.ofPlatform().name("paxos-history").daemon(true).unstarted(this::keep);
    }

    private static State load(MemberId member, Reader reader) {
        try {
            return StandingCodec.decode(member, reader.read());
        } catch (IOException unreadable) {
            LOG.warnf("cannot read the history that detects rolled-back members; starting a new one: %s", unreadable);
        }
        return State.empty();
    }

    /** Starts to save, and returns what it saves. */
    public SharedStanding start() {
        thread.start();
        return standing;
    }

    private void keep() {
        try {
            while (!closed) {
                long begun = System.nanoTime();
                PeriodicTasks.runGuarded("history", this::save);
                long pause = PAUSE_PER_SAVE * (System.nanoTime() - begun);
                var _ = wakeUps.tryAcquire(
                        Math.clamp(pause, INTERVAL.toNanos(), LONGEST_INTERVAL.toNanos()), TimeUnit.NANOSECONDS);
            }
            save();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void save() {
        State state = standing.get(Standing::state);
        if (state.equals(saved)) {
            return;
        }
        try {
            writer.write(StandingCodec.encode(member, state));
            standing.report(now -> now.journal().saved());
            saved = state;
            failing = false;
        } catch (IOException failure) {
            if (!failing) {
                LOG.warnf("cannot save the history that detects rolled-back members; retrying: %s", failure);
            }
            failing = true;
        }
    }

    /** Saves for the last time. */
    @Override
    public void close() {
        closed = true;
        wakeUps.release();
        try {
            thread.join(END_LIMIT.toMillis());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
