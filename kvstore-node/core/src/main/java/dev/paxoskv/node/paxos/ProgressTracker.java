package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Message.Health;
import dev.paxoskv.node.paxos.message.Message.HeartbeatAck;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Tracks the reachability and the progress of the other members, from their responses to the leader's heartbeats. */
final class ProgressTracker {
    /** Responses to older heartbeats say nothing about a member's current progress. */
    private static final int ROUNDS_KEPT = 64;

    /** A member is certainly unreachable after this multiple of the time for which it counts as reachable. */
    private static final int SILENCES = 3;

    private final Tuning tuning;
    private final Outbox outbox;
    private final Learner learner;
    private final Configurations configurations;
    private final Map<MemberId, Heard> heard = new TreeMap<>();
    private final Map<MemberId, Health> health = new TreeMap<>();
    private final Set<MemberId> ended = new TreeSet<>();
    private final Map<MemberId, Long> returnedAt = new TreeMap<>();
    private final NavigableMap<Long, Long> chosenAtRound = new TreeMap<>();

    /** The last response of a member, and its time. */
    private record Heard(
            long at,
            long chosenUpTo,
            long durableUpTo,
            long writeMicros,
            long behind,
            int version,
            Stalls stalls,
            boolean loading) {}

    ProgressTracker(Tuning tuning, Outbox outbox, Learner learner, Configurations configurations) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.learner = learner;
        this.configurations = configurations;
    }

    /** A heartbeat is sent. */
    void started(long round) {
        chosenAtRound.put(round, learner.chosenUpTo());
        if (chosenAtRound.size() > ROUNDS_KEPT) {
            chosenAtRound.pollFirstEntry();
        }
    }

    void onConnectionRefused(MemberId member) {
        ended.add(member);
        returnedAt.remove(member);
    }

    /** A member sends this when it starts, and can serve before the next heartbeat reaches it. */
    void onElectionRequest(MemberId from, long now) {
        if (!isHeard(from, now) && configurations.latest().isVoter(from)) {
            returnedAt.putIfAbsent(from, now);
        }
    }

    /** Whether a silent voter is back, and has not had enough time to answer a heartbeat. */
    boolean isReturning(MemberId member, long now) {
        Long since = returnedAt.get(member);
        return since != null && now - since <= patience();
    }

    /** Whether the host of a member has refused a connection since the member's last response. */
    boolean hasEnded(MemberId member) {
        return ended.contains(member);
    }

    void onAck(MemberId from, HeartbeatAck ack, int version, long now) {
        ended.remove(from);
        returnedAt.remove(from);
        Heard before = heard.get(from);
        Long chosenThen = chosenAtRound.get(ack.round());
        long behind = chosenThen == null ? Long.MAX_VALUE : Math.max(0, chosenThen - ack.chosenUpTo());
        if (before != null) {
            behind = chosenThen == null ? before.behind : behind;
            heard.put(
                    from,
                    new Heard(
                            now,
                            Math.max(before.chosenUpTo, ack.chosenUpTo()),
                            Math.max(before.durableUpTo, ack.durableUpTo()),
                            ack.writeMicros(),
                            behind,
                            version,
                            before.stalls.answered(tuning, before.at, before.at, now),
                            ack.loading()));
        } else {
            heard.put(
                    from,
                    new Heard(
                            now,
                            ack.chosenUpTo(),
                            ack.durableUpTo(),
                            ack.writeMicros(),
                            behind,
                            version,
                            Stalls.NONE,
                            ack.loading()));
        }
    }

    /** Whether a member responded within an election timeout, or longer if it keeps stalling; always true for this node. */
    boolean isHeard(MemberId member, long now) {
        Heard last = heard.get(member);
        return isSelf(member) || (last != null && now - last.at <= Math.max(patience(), last.stalls.patience()));
    }

    /** Whether a member is unreachable, although it had enough time to respond since the election or its return. */
    boolean isMissed(MemberId member, long leadsSince, long now) {
        return !isHeard(member, now)
                && !isReturning(member, now)
                && (heard.containsKey(member) || now - leadsSince > patience());
    }

    /**
     * Whether a member is silent, but not for long enough to call it unreachable. This leader may be new, or the
     * network or the processors may be busy.
     */
    boolean mayAnswerSoon(MemberId member, long leadsSince, long now) {
        Heard last = heard.get(member);
        long silentSince = last == null ? leadsSince : Math.max(last.at, leadsSince);
        return !isHeard(member, now) && now - silentSince <= longestSilence();
    }

    /** The time after which a silent member is certainly unreachable. */
    long longestSilence() {
        return SILENCES * patience();
    }

    /** The time for which a member counts as reachable after its last response. */
    private long patience() {
        return (long) tuning.heartbeatTicks() * (tuning.missedRounds() + 1);
    }

    /** The chosen prefix of a member, as far as known. */
    long chosenUpTo(MemberId member) {
        Heard last = heard.get(member);
        return isSelf(member) ? learner.chosenUpTo() : last == null ? 0 : last.chosenUpTo;
    }

    /** The part of it that the member's disk has. */
    long durableUpTo(MemberId member) {
        Heard last = heard.get(member);
        return isSelf(member) ? outbox.durableUpTo() : last == null ? 0 : last.durableUpTo;
    }

    /** The newest protocol version that this node and the member support; 0 if unknown. */
    int version(MemberId member) {
        Heard last = heard.get(member);
        return isSelf(member) ? outbox.version() : last == null ? 0 : last.version;
    }

    /** Whether a member is reachable, has its state, and is within one window of what was chosen when it was asked. */
    boolean isCaughtUp(MemberId member, long now) {
        Heard last = heard.get(member);
        return isSelf(member)
                || (last != null && isHeard(member, now) && !last.loading && last.behind <= configurations.alpha());
    }

    /** Whether more than half of a configuration's voters durably have the log up to this slot. */
    private boolean majorityHolds(Configuration configuration, long slot) {
        List<MemberId> holders = new ArrayList<>(configuration.voters());
        holders.removeIf(voter -> durableUpTo(voter) < slot);
        return configuration.isMajority(holders);
    }

    /**
     * The last settled epoch: it is in force, and a majority of its voters durably has everything that the previous
     * configuration had to choose. So removed members are no longer needed.
     */
    long settledEpoch() {
        Configuration latest = configurations.latest();
        long last = configurations.lastSlotOfPreviousConfiguration();
        boolean settled = learner.chosenUpTo() >= last && majorityHolds(latest, last);
        return settled ? latest.epoch() : latest.epoch() - 1;
    }

    /** The reachable voter with the most progress, except this node; null if none is reachable. */
    @Nullable MemberId best(Collection<MemberId> voters, long now) {
        MemberId best = null;
        for (MemberId voter : voters) {
            boolean better = best == null || rank(voter) > rank(best);
            if (!isSelf(voter) && isHeard(voter, now) && !hasEnded(voter) && better) {
                best = voter;
            }
        }
        return best;
    }

    private long rank(MemberId member) {
        Heard last = heard.get(member);
        return last != null && last.loading ? -1 : chosenUpTo(member);
    }

    void onHealth(MemberId from, Health reported) {
        health.put(from, reported);
    }

    LeaderSpeed ownSpeed() {
        QuorumDelay delay = outbox.quorumDelay();
        return new LeaderSpeed(outbox.disk().usualMicros(), delay.millis(), delay.isBad());
    }

    /** What another member has last reported. */
    LeaderSpeed speed(MemberId member) {
        Heard last = heard.get(member);
        Health links = health.getOrDefault(member, Health.UNKNOWN);
        return new LeaderSpeed(last == null ? 0 : last.writeMicros, links.quorumMillis(), links.badLinks());
    }

    /** The fastest voter that has caught up, except this node; null if no disk's speed is known. */
    @Nullable MemberId fastest(Collection<MemberId> voters, long now) {
        MemberId fastest = null;
        for (MemberId voter : voters) {
            boolean known = !isSelf(voter) && speed(voter).writeMicros() > 0 && isCaughtUp(voter, now);
            if (known
                    && (fastest == null
                            || speed(voter).micros() < speed(fastest).micros())) {
                fastest = voter;
            }
        }
        return fastest;
    }

    /** The progress of the members, for status pages. */
    Map<MemberId, PaxosNode.Progress> progress(long now) {
        Map<MemberId, PaxosNode.Progress> progress = new TreeMap<>();
        List<MemberId> members = new ArrayList<>(configurations.activeMembers(learner.chosenUpTo() + 1));
        for (MemberId member : members) {
            progress.put(
                    member,
                    new PaxosNode.Progress(
                            chosenUpTo(member),
                            durableUpTo(member),
                            isHeard(member, now),
                            isCaughtUp(member, now),
                            version(member),
                            !speed(member).isSlowerThan(ownSpeed(), LeaderSpeed.GOOD_FACTOR)));
        }
        return progress;
    }

    private boolean isSelf(MemberId member) {
        return member.equals(outbox.self());
    }
}
