package dev.paxoskv.node.admission;

import dev.paxoskv.node.memory.MemoryPlan;
import dev.paxoskv.node.replica.request.Limit;
import dev.paxoskv.node.scope.Scope;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of answers that clients have not read yet, over all connections of a port. Work waits for a {@link Room} that
 * has a third of the limit. The rest is for answers that are larger than expected.
 *
 * <p>While somebody waits, and beyond half of the limit, connections are closed whose client has stopped reading. Any thread.
 */
public final class UnreadAnswers {
    /** Smaller answers are not counted as long as the number of calls and connections limits their memory. */
    private static final int SMALL = 4 << 10;

    /** A client has stopped if it has read nothing for this time, or has left one answer unread for the longer one. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** Less than this can be pings and other small messages. */
    private static final long PROGRESS_BYTES = 16 << 10;

    private final long limit;
    private final LongSupplier clock;
    private final Room room;
    private final Set<Answer> answers = new HashSet<>();
    private long bytes;
    private boolean isWatching;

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
        room = new Room(() -> limit / 3, Math::max);
    }

    /** Whether an answer has to be counted. */
    public static boolean isLarge(long size) {
        return size > SMALL;
    }

    /**
     * Counts an answer that is about to be sent. Up to half of the limit, one of any size is accepted.
     *
     * @param owner the call or the connection
     * @return a child of the owner, to end when the client has read the answer; null if it is rejected or the owner has ended
     */
    public @Nullable Scope add(ClientConnection connection, Scope owner, long size) {
        if (owner.hasEnded()) {
            return null;
        }
        Answer answer = new Answer(connection, size, clock.getAsLong());
        if (!add(answer)) {
            connection.rejected(Limit.UNREAD_BYTES);
            return null;
        }
        Scope unread = owner.child();
        room.add(connection, unread, size);
        unread.onEnd(() -> remove(answer)); // runs first, so that work which gets the room finds the bytes free
        return unread;
    }

    private synchronized boolean add(Answer answer) {
        if (bytes + Math.min(answer.size, limit / 2) > limit) {
            return false;
        }
        answers.add(answer);
        bytes += answer.size;
        watch();
        return true;
    }

    private void watch() {
        if (!isWatching && !answers.isEmpty()) {
            isWatching = true;
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)
                    .execute(this::closeStalled);
        }
    }

    /** Closes without the lock, because the end of a connection releases its answers, which have locks of their own. */
    void closeStalled() {
        for (ClientConnection connection : stalled()) {
            if (room.isNeededFrom(connection) || bytes() > limit / 2) {
                connection.rejected(Limit.UNREAD_BYTES);
                connection.refused(Limit.UNREAD_BYTES.cause());
                connection.close();
            }
        }
    }

    private synchronized Set<ClientConnection> stalled() {
        isWatching = false;
        watch();
        long now = clock.getAsLong();
        return answers.stream()
                .filter(answer -> answer.isStalled(now))
                .map(answer -> answer.connection)
                .collect(Collectors.toSet());
    }

    long limit() {
        return limit;
    }

    public Room room() {
        return room;
    }

    /** The memory of the answers that wait. */
    public synchronized long bytes() {
        return bytes;
    }

    private synchronized void remove(Answer answer) {
        answers.remove(answer);
        bytes -= answer.size;
    }

    private static final class Answer {
        private final ClientConnection connection;
        private final long size;
        private final long since;
        private long sent;
        private long lastProgress;

        private Answer(ClientConnection connection, long size, long now) {
            this.connection = connection;
            this.size = size;
            since = now;
            lastProgress = now;
            sent = connection.sentBytes();
        }

        boolean isStalled(long now) {
            if (connection.sentBytes() - sent >= PROGRESS_BYTES) {
                sent = connection.sentBytes();
                lastProgress = now;
            }
            return now - lastProgress >= PATIENCE_NANOS || now - since >= LONGEST_NANOS;
        }
    }
}
