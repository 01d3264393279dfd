package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.replica.request.Limit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the answers that clients have not read yet in the {@link Ledger} of a port, and takes their memory back from clients that
 * have stopped reading, when it is needed. Any thread.
 */
public final class UnreadAnswers {
    /** Smaller answers are not counted as long as the number of calls and connections limits their memory. */
    private static final int SMALL = 4 << 10;

    /** A client has stopped if it has read nothing for this time, or has left one answer unread for the longer one. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** Less than this can be pings and other small messages. */
    private static final long PROGRESS_BYTES = 16 << 10;

    private final LongSupplier clock;
    private final Ledger ledger;
    private final Set<Answer> answers = new HashSet<>();
    private boolean isWatching;

    /** The limit for a port of this node. */
    public UnreadAnswers() {
        this(MemoryPlan.ofProcess()::unreadAnswerBytes, System::nanoTime);
    }

    /**
     * The limit for a port.
     *
     * @param clock the time in nanoseconds
     */
    public UnreadAnswers(LongSupplier limit, LongSupplier clock) {
        this.clock = clock;
        ledger = new Ledger(limit, () -> limit.getAsLong() / 4, clock);
    }

    /** Whether an answer has to be counted. */
    public static boolean isLarge(long size) {
        return size > SMALL;
    }

    /** See {@link CallMemory#countUnread}. */
    @Nullable Scope add(CallMemory call, Scope owner, long size) {
        Scope unread = owner.child();
        if (!call.answer.charge(unread).set(size)) {
            if (unread.end()) {
                call.connection.rejected(Limit.UNREAD_BYTES);
            }
            return null;
        }
        Answer answer = new Answer(call, size, clock.getAsLong());
        add(answer);
        unread.onEnd(() -> remove(answer));
        return unread;
    }

    private synchronized void add(Answer answer) {
        answers.add(answer);
        watch();
    }

    private void watch() {
        if (!isWatching && !answers.isEmpty()) {
            isWatching = true;
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)
                    .execute(this::closeStalled);
        }
    }

    /**
     * Ends as many stalled answers as the waiting ones need, the largest first. A whole connection is closed only for the sake of
     * others, or after the longer time.
     * Runs without the lock, because the end of a call releases its answers, which have locks of their own.
     */
    void closeStalled() {
        long now = clock.getAsLong();
        Set<Object> ended = new HashSet<>();
        long wanted = ledger.wanted();
        for (Answer answer : stalled(now)) {
            ClientConnection connection = answer.call.connection;
            Runnable abort = answer.call.abort;
            boolean isNeeded =
                    wanted > 0 && (abort != null || answer.isOverdue(now) || ledger.isWantedByOthers(connection));
            wanted -= isNeeded ? answer.size : 0;
            if ((isNeeded || ledger.lacksSpare()) && ended.add(abort == null ? connection : answer.call)) {
                connection.rejected(Limit.UNREAD_BYTES);
                connection.evicted(abort == null);
                if (abort == null) {
                    connection.close();
                } else {
                    connection.later(abort);
                }
            }
        }
    }

    private synchronized List<Answer> stalled(long now) {
        isWatching = false;
        watch();
        return answers.stream()
                .filter(answer -> answer.isStalled(now))
                .sorted(Comparator.comparingLong(answer -> -answer.size))
                .toList();
    }

    long now() {
        return clock.getAsLong();
    }

    public Ledger ledger() {
        return ledger;
    }

    private synchronized void remove(Answer answer) {
        answers.remove(answer);
    }

    private static final class Answer {
        private final CallMemory call;
        private final long size;
        private final long since;
        private long sent;
        private long lastProgress;

        private Answer(CallMemory call, long size, long now) {
            this.size = size;
            this.call = call;
            since = now;
            lastProgress = now;
            sent = call.connection.sentBytes();
        }

        boolean isOverdue(long now) {
            return now - since >= LONGEST_NANOS;
        }

        boolean isStalled(long now) {
            ClientConnection connection = call.connection;
            if (connection.sentBytes() - sent >= PROGRESS_BYTES) {
                sent = connection.sentBytes();
                lastProgress = now;
            }
            return now - lastProgress >= PATIENCE_NANOS || isOverdue(now);
        }
    }
}
