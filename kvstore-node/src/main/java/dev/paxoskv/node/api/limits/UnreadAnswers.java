package dev.paxoskv.node.api.limits;

import dev.paxoskv.node.memory.MemoryPlan;
import dev.paxoskv.node.scope.Budget;
import dev.paxoskv.node.scope.Scope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of answers that clients have not read yet, over all connections of a port. An answer waits in buffers until
 * its client reads it.
 *
 * <p>At the limit, connections are closed whose answers have waited for more than 10 seconds, the oldest first. If there are
 * none, the new answer is rejected. So clients that do not read cannot keep others from their answers. Any thread.
 */
public final class UnreadAnswers {
    /** Smaller answers are not counted as long as the number of calls and connections limits their memory. */
    private static final int SMALL = 4 << 10;

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final long limit;
    private final LongSupplier clock;
    private final SequencedSet<Answer> answers = new LinkedHashSet<>();
    private final Map<Scope, Long> ofConnections = new HashMap<>();
    private long bytes;

    /** The limit for a port of this node. */
    public UnreadAnswers() {
        this(MemoryPlan.ofProcess().unreadAnswerBytes(), System::nanoTime);
    }

    /**
     * The limit for a port.
     *
     * @param clock the time in nanoseconds
     */
    public UnreadAnswers(long limit, LongSupplier clock) {
        this.limit = limit;
        this.clock = clock;
    }

    /** Whether an answer has to be counted. */
    public static boolean isLarge(long size) {
        return size > SMALL;
    }

    /**
     * Counts an answer that is about to be sent. One answer is accepted regardless of its size, if no other one waits.
     *
     * @param owner the call or the connection
     * @param disconnect closes the connection of the client
     * @return a child of the owner, to end when the client has read the answer; null if it is rejected or the owner has ended
     */
    public @Nullable Scope add(Scope owner, long size, Runnable disconnect) {
        if (owner.hasEnded()) {
            return null;
        }
        List<Answer> stalled = new ArrayList<>(0);
        Answer added = add(owner.root(), size, disconnect, stalled);
        Scope unread = added == null ? null : owner.onEnd(() -> remove(added));
        // not while this is locked: the end of a connection releases its answers, which have locks of their own
        stalled.forEach(answer -> answer.disconnect.run());
        return unread;
    }

    private synchronized @Nullable Answer add(Scope connection, long size, Runnable disconnect, List<Answer> stalled) {
        long now = clock.getAsLong();
        while (!fits(connection, size) && !answers.isEmpty()) {
            Answer oldest = answers.getFirst();
            if (now - oldest.since < PATIENCE_NANOS) {
                return null;
            }
            remove(oldest);
            stalled.add(oldest);
        }
        Answer added = new Answer(connection, size, now, disconnect);
        answers.add(added);
        bytes += size;
        ofConnections.merge(connection, size, Long::sum);
        return added;
    }

    private boolean fits(Scope connection, long size) {
        return bytes + size <= limit
                && ofConnections.getOrDefault(connection, 0L) + size
                        <= Budget.shareOfConnection(limit, limit - bytes, size);
    }

    long limit() {
        return limit;
    }

    /** The memory of the answers that wait. */
    public synchronized long bytes() {
        return bytes;
    }

    private synchronized void remove(Answer answer) {
        if (answers.remove(answer)) {
            bytes -= answer.size;
            ofConnections.computeIfPresent(
                    answer.connection, (_, held) -> held == answer.size ? null : held - answer.size);
        }
    }

    /** An answer that its client has not read yet. */
    private static final class Answer {
        private final Scope connection;
        private final long size;
        private final long since;
        private final Runnable disconnect;

        private Answer(Scope connection, long size, long since, Runnable disconnect) {
            this.connection = connection;
            this.size = size;
            this.since = since;
            this.disconnect = disconnect;
        }
    }
}
