package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.wire.LeaseWire;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends the writes of a client in a client session, so that {@link Failover} may repeat them. The writes themselves open and
 * renew the session, so it needs no thread, and expires while the client is idle. Thread-safe.
 */
final class SessionWrites {
    private static final long LEAST_TTL_SECONDS = 60;
    private static final int MOST_SESSIONS_PER_WRITE = 3;
    private static final Duration CLOSE_TIME = Duration.ofSeconds(2);

    private final long ttlSeconds;
    private final ReentrantLock opening = new ReentrantLock();
    private volatile @Nullable Session current;
    private volatile boolean closed;

    /** A write starts in the first third of the TTL, so that its session outlives it. */
    SessionWrites(Duration callLimit) {
        ttlSeconds = Math.max(LEAST_TTL_SECONDS, callLimit.multipliedBy(3).toSeconds());
    }

    /** Returns and fails like {@link RestClient#answer}. All requests for a write share its deadline. */
    Answer send(RestClient client, Call write) {
        Deadline deadline = new Deadline(client.limits());
        for (int i = 0; i < MOST_SESSIONS_PER_WRITE; i++) {
            Session session = session(client, deadline);
            Answer answer = session.send(client, write, deadline);
            if (answer.isSuccess() || !Problem.of(answer).code().equals(SessionCalls.ENDED)) {
                return answer;
            }
            session.ended = true; // Failover would have thrown if any attempt could have been executed
        }
        throw new UnavailableException(
                "nothing was written, because each new client session has ended at once", 0, SessionCalls.ENDED);
    }

    private Session session(RestClient client, Deadline deadline) {
        Session session = current;
        if (session != null && session.isFresh()) {
            return session;
        }
        lock(deadline);
        try {
            if (closed) {
                throw new UnavailableException("the request has ended early: the client is closed", 0, "");
            }
            session = current;
            if (session == null || !(session.isFresh() || session.renew(client, deadline))) {
                session = open(client, deadline);
                current = session;
            }
            return session;
        } finally {
            opening.unlock();
        }
    }

    private void lock(Deadline deadline) {
        try {
            if (!opening.tryLock(deadline.left(), TimeUnit.NANOSECONDS)) {
                throw new UnavailableException("no endpoint has opened or renewed the client session in time", 0, "");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("the request has ended early: interrupted", 0, "", e);
        }
    }

    private Session open(RestClient client, Deadline deadline) {
        long sent = System.nanoTime();
        Answer answer = new Failover(client, () -> SessionCalls.open(ttlSeconds), deadline).run();
        if (answer.isSuccess()) {
            return new Session(answer.as(LeaseWire.Granted.class), sent);
        }
        throw Problem.of(answer).asException(false);
    }

    /** Ends the session, also in an interrupted thread. If that fails, it expires. */
    synchronized void close(RestClient client) {
        Session session = closed ? null : current;
        closed = true;
        if (session != null) {
            session.ended = true;
            RestClient hurried = client.hurried(CLOSE_TIME).within(CLOSE_TIME);
            Daemons.await(List.of(Daemons.start("paxoskv-close", () -> session.revoke(hurried))), CLOSE_TIME);
        }
    }

    /** One session, and the sequence numbers of its writes in progress. */
    private static final class Session {
        private final String id;
        private final long freshNanos;
        private final NavigableSet<Long> pending = new TreeSet<>();
        private long last;
        private volatile long renewed;
        private volatile boolean ended;

        Session(LeaseWire.Granted lease, long requested) {
            id = lease.id();
            freshNanos = TimeUnit.SECONDS.toNanos(lease.ttl()) / 3;
            renewed = requested;
        }

        boolean isFresh() {
            return !ended && System.nanoTime() - renewed < freshNanos;
        }

        boolean renew(RestClient client, Deadline deadline) {
            long sent = System.nanoTime();
            if (ended
                    || !new Failover(client, () -> SessionCalls.renew(id), deadline)
                            .run()
                            .isSuccess()) {
                return false;
            }
            renewed = sent;
            return true;
        }

        Answer send(RestClient client, Call write, Deadline deadline) {
            long sequence = begin();
            try {
                return new Failover(client, () -> SessionCalls.numbered(write, id, sequence, mark()), deadline).run();
            } finally {
                finish(sequence);
            }
        }

        private synchronized long begin() {
            pending.add(++last);
            return last;
        }

        private synchronized long mark() {
            return pending.first();
        }

        private synchronized void finish(long sequence) {
            pending.remove(sequence);
        }

        void revoke(RestClient client) {
            try {
                var _ = new Failover(client, () -> SessionCalls.close(id), new Deadline(client.limits())).run();
            } catch (RuntimeException e) {
                // it expires
            }
        }
    }
}
