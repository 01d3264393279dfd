package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * The last round trip to each peer, which tells a late response from a lost one. With a fixed timeout, copies of late messages
 * would make the next ones later still, until members do nothing else (congestion collapse).
 *
 * <p>The samples are the numbered questions of the {@link Election}. Lost messages do not lengthen them, and one fast response
 * ends all patience.
 */
final class RoundTrips {

    /** Round trips up to this number of ticks are normal, and extend no timeout. */
    private static final int USUAL_TICKS = 3;

    /** The longest wait, in multiples of {@link Tuning#resendTicks}. */
    private static final int MOST_TIMEOUTS = 16;

    private final Map<MemberId, Sample> samples = new TreeMap<>();

    private record Sample(long askedAt, long answeredAt) {}

    void answered(MemberId peer, long askedAt, long now) {
        samples.put(peer, new Sample(askedAt, now));
    }

    /** A peer may have died, and then its last slow response must not delay the request to another one. */
    void forget(MemberId peer) {
        samples.remove(peer);
    }

    void retain(Collection<MemberId> peers) {
        samples.keySet().retainAll(peers);
    }

    /** The ticks to add to a timeout for this peer; 0 unless its last response was slow. */
    long slack(Tuning tuning, MemberId peer) {
        Sample last = samples.get(peer);
        return last == null ? 0 : Math.clamp(2 * (last.answeredAt - last.askedAt - USUAL_TICKS), 0, most(tuning));
    }

    /**
     * Whether a peer should have responded to a message by now, because it has answered a later question. Without any sample,
     * only the caller's timeout decides.
     */
    boolean isOverdue(Tuning tuning, MemberId peer, long sentAt, long now) {
        Sample last = samples.get(peer);
        return last == null || last.askedAt >= sentAt + slack(tuning, peer) || now - sentAt >= most(tuning);
    }

    private static long most(Tuning tuning) {
        return (long) MOST_TIMEOUTS * tuning.resendTicks();
    }
}
