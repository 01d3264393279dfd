package dev.paxoskv.node.transport;

import dev.paxoskv.node.paxos.formation.JournalHistory.State;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.peer.v1.SavedHistory;
import java.io.IOException;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the state of a {@link RollbackGuard} across restarts. It saves changes on a thread of its own, so that neither a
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
    private final RollbackGuard guard;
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
    public HistoryKeeper(LocalMember self, LongSupplier journalEnd, Reader reader, Writer writer) {
        this.member = self.member();
        this.writer = writer;
        guard = new RollbackGuard(self, load(member, reader), journalEnd, wakeUps::release);
        thread = Thread.ofPlatform().name("paxos-history").daemon(true).unstarted(this::keep);
    }

    private static State load(MemberId member, Reader reader) {
        try {
            SavedHistory found = SavedHistory.parseFrom(reader.read());
            if (found.getMember() == member.value()) { // a recovery gives the directory to a new member
                return new State(
                        new TreeMap<>(found.getWritersMap()),
                        found.getMarksList().stream().map(RollbackGuard::decode).toList(),
                        found.getRolledBack());
            }
        } catch (IOException unreadable) {
            LOG.warnf("cannot read the history that detects rolled-back members; starting a new one: %s", unreadable);
        }
        return State.empty();
    }

    /** Starts to save, and returns the guard for the transport. */
    public RollbackGuard start() {
        thread.start();
        return guard;
    }

    private void keep() {
        try {
            while (!closed) {
                long begun = System.nanoTime();
                save();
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
        State state = guard.state();
        if (state.equals(saved)) {
            return;
        }
        try {
            writer.write(SavedHistory.newBuilder()
                    .setMember(member.value())
                    .putAllWriters(state.writers())
                    .addAllMarks(
                            state.marks().stream().map(RollbackGuard::encode).toList())
                    .setRolledBack(state.rolledBack())
                    .build()
                    .toByteArray());
            guard.saved();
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
