package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * How long this member waits for a majority, as measured by the questions of the {@link Election}. An open question counts with
 * its age, because a link that loses packets delays everything behind them.
 *
 * <p>The links are <em>bad</em> when the average is often far above the best recent value. So a steady distance between regions is
 * not bad: where the leader should be among those is for the priorities to say.
 */
final class QuorumDelay {
    /** As for the other limits of the core, a tick is assumed to have its default length. */
    private static final int TICK_MILLIS = 20;

    /** A longer wait counts like this one, so that a single stall is soon forgotten. */
    private static final int MOST_TICKS = 25;

    /** The average is high from this excess over the best value on. */
    private static final double HIGH_TICKS = 4;

    /** The links are bad when the average has been high for this many ticks, which need not be consecutive. */
    private static final double BAD_STRAIN = 50;

    /** Other ticks take this much away, so bad links are good again after ten calm seconds. */
    private static final double RECOVERY = 0.1;

    private static final double WEIGHT = 1.0 / 32;

    /** The best value rises by a tick each second, so that a longer distance becomes normal. */
    private static final double CREEP = 1.0 / 50;

    /** The worst value halves in five seconds. */
    private static final double FADING = 0.9972;

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final Map<MemberId, Link> links = new TreeMap<>();
    private double average;
    private double worst;
    private double best = MOST_TICKS;
    private double strain;
    private boolean bad;

    private static final class Link {
        /** When the unanswered questions were sent. */
        private final ArrayDeque<Long> open = new ArrayDeque<>();

        private long roundTrip = UNKNOWN;

        /** The first tick is left out, because a fast response can arrive in the next one. */
        long delay(long now) {
            long age = open.isEmpty() ? 0 : now - open.getFirst();
            return Math.clamp(Math.max(roundTrip, age) - 1, 0, MOST_TICKS);
        }
    }

    void asked(MemberId peer, long now) {
        ArrayDeque<Long> open = links.computeIfAbsent(peer, _ -> new Link()).open;
        if (open.size() <= MOST_TICKS) {
            open.addLast(now);
        }
    }

    void answered(MemberId peer, long askedAt, long now) {
        Link link = links.get(peer);
        if (link != null) {
            link.roundTrip = now - askedAt;
            link.open.removeIf(sent -> sent <= askedAt);
        }
    }

    void retain(Collection<MemberId> peers) {
        links.keySet().retainAll(peers);
    }

    /** Takes a sample. An outage is a matter for the election, and must not count against the links afterwards. */
    void tick(Configuration configuration, MemberId self, boolean reachesLeader, long now) {
        worst *= FADING;
        long delay = reachesLeader ? toMajority(configuration.voters(), self, now) : UNKNOWN;
        if (delay == UNKNOWN) {
            average = 0;
        } else {
            average += (delay - average) * WEIGHT;
            best = Math.min((double) delay, best + CREEP);
            worst = Math.max((double) delay, worst);
        }
        strain = Math.clamp(strain + (average - best >= HIGH_TICKS ? 1 : -RECOVERY), 0, BAD_STRAIN);
        bad = strain >= BAD_STRAIN || (bad && strain > 0);
    }

    private long toMajority(Collection<MemberId> voters, MemberId self, long now) {
        return voters.stream()
                .mapToLong(voter -> voter.equals(self) ? 0 : delayTo(voter, now))
                .sorted()
                .skip(voters.size() / 2)
                .findFirst()
                .orElse(UNKNOWN);
    }

    private long delayTo(MemberId peer, long now) {
        Link link = links.get(peer);
        return link == null || link.roundTrip == UNKNOWN ? UNKNOWN : link.delay(now);
    }

    /**
     * The average of bad links, and else the worst recent wait. So if all links lose packets, a member that is lucky for a moment
     * does not seem faster. At least 1, because 0 means unknown to other members.
     */
    int millis() {
        return Math.max(1, (int) ((bad ? Math.max(average, HIGH_TICKS) : worst) * TICK_MILLIS));
    }

    /** Compares the {@link #millis} of two members. */
    static boolean isMuchLonger(int millis, int otherMillis) {
        return otherMillis > 0 && millis >= 4L * otherMillis;
    }

    /** Whether the links cannot become bad within a heartbeat interval. */
    boolean isCalm(Tuning tuning) {
        return !bad && strain + tuning.heartbeatTicks() < BAD_STRAIN;
    }

    boolean isBad() {
        return bad;
    }
}
