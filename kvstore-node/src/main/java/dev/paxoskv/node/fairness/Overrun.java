package dev.paxoskv.node.fairness;

/**
 * Notices that the requests of a queue wait in vain, and then keeps the queue short. A long queue alone proves nothing, because
 * it can be a burst whose client is patient.
 *
 * <p>An overrun begins when more requests are given up than succeed, and lasts while requests are rejected. The queue then takes
 * a little more than it serves. So it grows slowly, until it holds all that its clients send, or until they give up again.
 */
final class Overrun {
    /** A queue with less memory takes every request, unless many are given up even so. */
    private static final long SHORT_QUEUE = 256 << 10;

    private static final int SERVED_FOR_GROWTH = 16;
    private static final int MANY_LOST = 8;

    /** A client that disconnects gives up all its requests at once, which says nothing about the others of its flow. */
    private static final long LOSING_NANOS = 50_000_000;

    private static final long CALM_NANOS = 1_000_000_000;

    private int lost;
    private long firstLoss;
    private long lastLoss;
    private long begun;
    private long end;
    private long room;

    Overrun(long now) {
        end = now;
    }

    boolean lasts(long now) {
        return end - now > 0;
    }

    /** Whether a ticket has waited with those that were given up, so that it would probably waste its turn. */
    boolean isStale(Ticket<?> ticket, long now) {
        return ticket.isRequest && lasts(now) && begun - ticket.since > 0;
    }

    /** Whether a queue that holds this much memory takes no request. */
    boolean isFull(long queued, long now) {
        return lasts(now) && room <= 0 && queued >= (lost < MANY_LOST ? SHORT_QUEUE : SHORT_QUEUE / 8);
    }

    void rejected(long now) {
        end = now + CALM_NANOS;
    }

    void queued(Ticket<?> ticket) {
        room = Math.max(0, room) - ticket.memory();
    }

    void succeeded(Ticket<?> ticket) {
        room += ticket.memory() + ticket.memory() / SERVED_FOR_GROWTH;
        lost = Math.max(0, lost - 1);
    }

    void givenUp(long now) {
        if (lost == 0 || now - lastLoss > CALM_NANOS) {
            lost = 0;
            firstLoss = now;
        }
        lastLoss = now;
        lost = Math.min(lost + 1, 4 * MANY_LOST);
        if (lost >= MANY_LOST && now - firstLoss >= LOSING_NANOS) {
            room = lasts(now) ? Math.min(room, SHORT_QUEUE) : SHORT_QUEUE;
            begun = now;
            end = now + CALM_NANOS;
        }
    }
}
