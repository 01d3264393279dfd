package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.scope.Scope;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The claims of one call in the {@link Ledger}s of its port. One step of the call at a time may reserve. */
public final class CallMemory {
    /** The size of the parts of a stream while memory is plentiful. */
    public static final int LARGEST_PART = 1 << 20;

    /** A decoded request of up to this size is not counted: the number of calls limits its memory. */
    public static final int SMALL_REQUEST = 4 << 10;

    /** The objects of an element of a list in a request, such as an operation of a transaction, without its keys and values. */
    public static final int ELEMENT_BYTES = 192;

    private static final int SMALLEST_PART = 32 << 10;

    final ClientConnection connection;
    final Ledger.Claim answer;

    private final Scope call;
    private final MemoryLimits memory;
    private volatile boolean hasReserved;
    private volatile @Nullable Scope decoded;

    /** Ends only this call, and drops its unread bytes; null if that needs the end of the connection. */
    volatile @Nullable Runnable abort;

    CallMemory(ClientConnection connection, Scope call, MemoryLimits memory) {
        this.connection = connection;
        this.call = call;
        this.memory = memory;
        answer = memory.answers().ledger().claim(connection, call);
    }

    /**
     * Counts what the request of this call has become, until it is {@linkplain #releaseDecoded released} or the call ends. That can
     * be far more than what has arrived, because of compression and of objects.
     *
     * @return false if it does not fit. The caller must drop the request at once, and reject the call
     */
    public boolean countDecoded(long bytes) {
        if (bytes <= SMALL_REQUEST) {
            return true;
        }
        Scope counted = keepDecoded(bytes);
        decoded = counted;
        return counted != null;
    }

    /** The same until the returned scope or the call ends; null if the bytes do not fit. */
    public @Nullable Scope keepDecoded(long bytes) {
        Scope kept = call.child();
        if (bytes <= SMALL_REQUEST || kept.take(memory.decoded(), MemoryPlan.heapOfArray(bytes))) {
            return kept;
        }
        kept.end();
        return null;
    }

    public MemoryLimits limits() {
        return memory;
    }

    public boolean countsDecoded() {
        return decoded != null;
    }

    /**
     * Ends the count of {@link #countDecoded}, because the request is garbage or another limit counts it. That takes effect when the
     * event loop has read its sockets, because until then, the transport keeps even the requests that a queue has rejected.
     */
    public void releaseDecoded() {
        Scope counted = decoded;
        if (counted != null) {
            decoded = null;
            connection.later(counted::end);
        }
    }

    /** Counts a decoded request until it has a result, so that the port reads no faster than the node works. */
    public void holdRequest(long bytes, CompletableFuture<?> result) {
        if (bytes > Http2Intake.SMALL) {
            Scope held = call.child();
            memory.requests().claim(connection, held).occupy(bytes);
            var _ = result.whenComplete((_, _) -> held.end());
        }
    }

    /**
     * Whether the request must be rejected rather than wait for the memory of its answer. Such a request is in no queue, so only
     * this check limits the memory of all of them.
     */
    public boolean cannotWaitFor(long answerBytes) {
        return UnreadAnswers.isLarge(answerBytes)
                && memory.answers().ledger().waits().waiting() > 0
                && memory.requests().used() > memory.requests().capacity();
    }

    /**
     * Reserves memory for the answer or its next part, and returns whether it is free now.
     *
     * @param retry otherwise runs on the event loop when it is, unless the call has ended; it must reserve again
     */
    public boolean reserveAnswer(long bytes, Runnable retry) {
        if (!UnreadAnswers.isLarge(bytes)) {
            releaseAnswer();
            return true;
        }
        hasReserved = true;
        long asked = memory.answers().now();
        return answer.reserve(bytes, () -> later(() -> resume(asked, retry)));
    }

    /**
     * After a long wait, the client must answer a ping to keep its reservation. Otherwise the memory of suspended clients would go
     * to the next suspended ones.
     */
    private void resume(long asked, Runnable retry) {
        Http2Intake intake = connection.intake();
        if (intake == null
                || memory.answers().now() - asked < Pings.FRESH.toNanos()
                || intake.pings().wasJustAnswered()) {
            retry.run();
            return;
        }
        Scope deadline = call.schedule(connection.loop(), Pings.FRESH, answer::release);
        intake.pings().send(call, () -> {
            deadline.end();
            retry.run();
        });
    }

    /**
     * The same for events. No request shows that their client runs, so while a quarter of the memory is in use, it must first
     * answer a ping. Otherwise one large put would give all memory to suspended watchers.
     */
    public boolean reserveEvents(long bytes, Runnable retry) {
        Http2Intake intake = connection.intake();
        Ledger ledger = memory.answers().ledger();
        if (intake != null
                && !hasReserved
                && UnreadAnswers.isLarge(bytes)
                && ledger.used() > ledger.limit() / 4
                && !intake.pings().wasJustAnswered()) {
            hasReserved = true; // the retry needs no second ping, however late its turn is
            later(() -> intake.pings().send(call, retry));
            return false;
        }
        return reserveAnswer(bytes, retry);
    }

    private void later(Runnable task) {
        connection.later(() -> {
            if (!call.hasEnded()) {
                task.run();
            }
        });
    }

    /**
     * Corrects a reservation to the size of an answer that cannot wait any more, because its write was executed. That can overdraw
     * the memory. No further write gets room then, and the limit for the stored replies of a node bounds those in the log.
     */
    public void correctAnswer(long bytes) {
        if (hasReserved) {
            answer.occupy(bytes);
        }
    }

    /** Ends the reservation before the call ends. Unread bytes keep counting. */
    public void releaseAnswer() {
        if (hasReserved) {
            hasReserved = false;
            answer.release();
        }
    }

    /** The size for the next part of a stream. It falls as the memory fills, so that many streams can be open at once. */
    public int partBytes() {
        Ledger ledger = memory.answers().ledger();
        return Math.clamp((ledger.free() - ledger.limit() / 2) / 16, SMALLEST_PART, LARGEST_PART);
    }

    /**
     * Counts bytes that are about to be sent. Those that had a reservation are never rejected.
     *
     * @return a child of the owner, to end when the client has read them; null if they are rejected or the owner has ended
     */
    public @Nullable Scope countUnread(Scope owner, long bytes) {
        return memory.answers().add(this, owner, bytes);
    }

    /** Lets the node end this call alone if its client stops reading. */
    public void abortWith(Runnable reset) {
        abort = reset;
    }
}
