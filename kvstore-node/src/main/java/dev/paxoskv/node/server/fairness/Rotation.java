package dev.paxoskv.node.server.fairness;

import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The order in which flows get their turns: the fair queueing known as WF2Q+. Virtual time is the service that a flow of weight
 * 1 would have had if all were served at once. Of the flows that are not ahead of it, the one goes next whose work would end
 * first. Unlike in a round robin, a small request does not wait for a large one of each other flow.
 *
 * <p>Virtual times may overflow, so only their differences are compared.
 */
final class Rotation<T> {
    private static final long SCALE = 1 << 16;

    private final NavigableSet<Flow<T>> due = new TreeSet<>((a, b) -> order(a.finish - b.finish, a, b));
    private final NavigableSet<Flow<T>> ahead = new TreeSet<>((a, b) -> order(a.start - b.start, a, b));
    private long time;
    private long weights;

    private static int order(long difference, Flow<?> a, Flow<?> b) {
        return Long.signum(difference == 0 ? a.number - b.number : difference);
    }

    long time() {
        return time;
    }

    boolean isEmpty() {
        return weights == 0;
    }

    /**
     * Gives a flow a place for its next ticket.
     *
     * @param continues whether it has waited since its last turn. Otherwise it gets no credit for the time since then
     */
    void add(Flow<T> flow, int weight, long cost, boolean continues) {
        long start = flow.finish + flow.debt * SCALE / weight;
        flow.debt = 0;
        flow.weight = weight;
        flow.start = continues || start - time > 0 ? start : time;
        flow.finish = flow.start + cost * SCALE / weight;
        weights += weight;
        (flow.start - time > 0 ? ahead : due).add(flow);
    }

    /** Removes a flow without a charge, if it has a place. */
    void remove(Flow<T> flow) {
        if (due.remove(flow) || ahead.remove(flow)) {
            weights -= flow.weight;
            flow.finish = flow.start;
        }
    }

    /** The flow whose turn it is. */
    Flow<T> first() {
        if (due.isEmpty() && ahead.getFirst().start - time > 0) {
            time = ahead.getFirst().start;
        }
        while (!ahead.isEmpty() && ahead.getFirst().start - time <= 0) {
            due.add(ahead.removeFirst());
        }
        return due.getFirst();
    }

    /** Whether a flow has a place, and has not had more than its share. */
    boolean isDue(Flow<T> flow) {
        return due.contains(flow);
    }

    /** Removes a flow that is due, and charges it for the ticket that it starts now. */
    void take(Flow<T> flow) {
        due.remove(flow);
        long cost = flow.head().cost * SCALE;
        flow.finish = flow.start + cost / flow.weight;
        time += Math.clamp(flow.finish - time, 0, Math.ceilDiv(cost, weights));
        weights -= flow.weight;
    }
}
