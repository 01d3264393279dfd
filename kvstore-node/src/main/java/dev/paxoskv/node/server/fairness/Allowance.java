package dev.paxoskv.node.server.fairness;

import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * The weight and the limits of a class, for all its lanes: two token buckets that hold the rate of one second. Bytes can be
 * owed, because the size of an answer is known only afterwards, and a request can be larger than the bucket.
 */
final class Allowance<T> {
    /** Its flows that wait for tokens, in turn. */
    private final SequencedSet<Flow<T>> blocked = new LinkedHashSet<>();

    private int weight = RequestClass.DEFAULT_WEIGHT;
    private long requestRate;
    private long byteRate;
    private double requests;
    private double bytes;
    private long filled;

    /** Takes the current rule; null if the class was removed. A changed limit starts with a full bucket. */
    void follow(@Nullable RequestClass rule, long now) {
        fill(now);
        weight = rule == null ? RequestClass.DEFAULT_WEIGHT : rule.weight();
        long newRequestRate = rule == null ? 0 : rule.maxRequestsPerSecond();
        long newByteRate = rule == null ? 0 : rule.maxBytesPerSecond();
        requests = newRequestRate == requestRate ? requests : (double) newRequestRate;
        bytes = newByteRate == byteRate ? bytes : (double) newByteRate;
        requestRate = newRequestRate;
        byteRate = newByteRate;
        release(now);
    }

    /** Lets a flow compete for its next turn as soon as the limits allow it. */
    void admit(Flow<T> flow, boolean continues, long now) {
        release(now);
        if (!tryAdmit(flow, continues)) {
            blocked.add(flow);
        }
    }

    /** Admits the blocked flows for which there are tokens by now. */
    void release(long now) {
        fill(now);
        if (!blocked.isEmpty()) {
            blocked.removeIf(flow -> tryAdmit(flow, false));
        }
    }

    private boolean tryAdmit(Flow<T> flow, boolean continues) {
        Ticket<T> head = flow.head();
        boolean counts = head.isRequest && requestRate > 0;
        if (bytes < 0 || (counts && requests < 1)) {
            return false;
        }
        requests -= counts ? 1 : 0;
        flow.lane.rotation().add(flow, weight, head.cost, continues);
        return true;
    }

    boolean hasLimits() {
        return requestRate > 0 || byteRate > 0;
    }

    void remove(Flow<T> flow) {
        blocked.remove(flow);
    }

    void charge(long used) {
        bytes -= byteRate > 0 ? (double) used : 0;
    }

    private void fill(long now) {
        double seconds = Math.max(0, now - filled) / 1e9;
        filled = now;
        requests = Math.min((double) requestRate, requests + seconds * requestRate);
        bytes = Math.min((double) byteRate, bytes + seconds * byteRate);
    }
}
