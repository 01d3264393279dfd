package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.ElectionCause.Reason;
import dev.paxoskv.node.paxos.message.Message.ElectionReply;
import dev.paxoskv.node.paxos.message.Message.ElectionRequest;
import dev.paxoskv.node.paxos.message.Message.Health;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node tries to become the leader. This is the ballot leader election of Ng, Haridi and Carbone,
 * <em>Omni-Paxos: Breaking the Barriers of Partial Connectivity</em>, section 5. It depends only on connectivity. The length
 * of a node's log does not matter, because Phase 1 recovers missing entries.
 *
 * <p>Each node regularly asks all other members which leader they follow and whether they are quorum-connected. A follower
 * is quorum-connected while it hears from its leader, and a leader while it hears from a majority. A node starts an election
 * only if it hears from a majority and neither it nor any of these members is quorum-connected. So a node that lost the
 * connection to a leader that still serves other members stays a follower.
 *
 * <p>While all is calm, a follower asks only its leader, together with its response to the leader's question.
 *
 * <p>A peer counts as reachable for an election timeout after its last response, and longer if its responses have been slow.
 * So a lost packet or a slow link does not look like a dead peer. A leader whose host refuses connections is lost at once.
 *
 * <p>A leader that hears of a higher leader stops even without a promise of that ballot, because without writes nothing
 * would raise its promise. If several nodes could start an election, all but the one with the highest id wait for
 * another round.
 *
 * <p>A follower that has missed three heartbeats uses a member that still hears the leader as a relay, which never
 * forwards to another relay. Moving the leadership to that member would not help if no member reaches all others.
 */
final class Election {
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** Responses to older questions are ignored. */
    private static final int ROUNDS_KEPT = 64;

    /** Round-trip times up to this one are normal, and do not extend the timeout. */
    private static final int USUAL_TICKS = 3;

    /**
     * The timeout of a silent peer grows by this number of slow round trips, because TCP waits longer for
     * acknowledgments after a slow one, and a packet can be lost several times.
     */
    private static final int ROUND_TRIP_FACTOR = 5;

    /** The maximum timeout of a silent peer, in election timeouts, however slow its responses are. */
    private static final int MOST_TIMEOUTS = 4;

    /**
     * The part of a slow round-trip time that remains after the next response: it halves after about twenty responses, or
     * two seconds.
     */
    private static final double ROUND_TRIP_MEMORY = 0.97;

    /**
     * The maximum number of ticks before a node without a leader repeats its questions: the other members may have noticed a
     * failure meanwhile.
     */
    private static final int HURRIED_TICKS = 2;

    /** A calm follower asks all members after this number of election timeouts, before their silence looks like an outage. */
    private static final int CALM_TIMEOUTS = MOST_TIMEOUTS - 1;

    private final Tuning tuning;
    private final Outbox outbox;
    private final BallotHistory history;
    private final LeaderPauses pauses;
    private final Supplier<@Nullable Reason> ownReason;
    private final Map<MemberId, Peer> peers = new TreeMap<>();
    /** The members whose host has refused a connection since their last response. */
    private final Set<MemberId> ended = new TreeSet<>();

    private final TreeMap<Long, Long> askedAt = new TreeMap<>();
    private Ballot leader = Ballot.ZERO;
    private Ballot highestSeen = Ballot.ZERO;
    private long now;
    private long round;
    private long askedAllAt;
    private boolean quorumConnected;
    private boolean overdue = true;

    /** When the leader was last known to be serving, or became the leader. */
    private long servedAt = NEVER;

    /** The configuration of the voters, and since when it is in force. */
    private long epoch;

    private long inForceSince = NEVER;

    private long disconnectedSince;
    private long overdueSince;

    /** The member through which this follower reached its leader at the last tick; null if it needs none, or has none. */
    private @Nullable MemberId relay;

    /** Since when this node would start an election, if it did not give priority to a higher id. */
    private long yieldsSince = NEVER;

    /**
     * The last response of another member.
     *
     * @param reply the response
     * @param askedAt when the question was sent
     * @param heardAt when the response arrived
     * @param backSince when the member became reachable again after an outage; responses to older questions say nothing
     *     about the link
     * @param roundTrip the round-trip time; slow values decay gradually
     * @param stalls its recent stalls
     */
    private record Peer(
            ElectionReply reply, long askedAt, long heardAt, long backSince, double roundTrip, Stalls stalls) {}

    /**
     * Creates an election without a leader.
     *
     * @param ownReason why this node gives up its ballot; null if it does not do so by itself
     */
    Election(Tuning tuning, Outbox outbox, BallotHistory history, Supplier<@Nullable Reason> ownReason) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.history = history;
        this.pauses = new LeaderPauses(tuning);
        this.ownReason = ownReason;
    }

    /** The ballot that this node follows or leads under; {@link Ballot#ZERO} for none. */
    Ballot leader() {
        return leader;
    }

    /** The highest ballot that this node has seen. */
    Ballot highestSeen() {
        return highestSeen;
    }

    boolean isQuorumConnected() {
        return quorumConnected;
    }

    /** Whether the responses that make this node quorum-connected are missing or late. It may still wait for them. */
    boolean isOverdue() {
        return overdue;
    }

    @Nullable MemberId relay() {
        return relay;
    }

    /** Whether this follower has bad links, while a member that it hears has much better ones and a leader. */
    boolean hasWorseLinksThanOthers() {
        QuorumDelay own = outbox.quorumDelay();
        return own.isBad()
                && !leader.member().equals(outbox.self())
                && heard(now).stream()
                        .map(peers::get)
                        .filter(Objects::nonNull)
                        .map(peer -> peer.reply.health())
                        .anyMatch(other -> !other.overdue()
                                && !other.badLinks()
                                && QuorumDelay.isMuchLonger(own.millis(), other.quorumMillis()));
    }

    /** Whether the other voters could be a majority with a leader: too few of them are known to be down or without one. */
    boolean othersMayServe(Configuration configuration) {
        List<MemberId> others = new ArrayList<>(configuration.voters());
        others.remove(outbox.self());
        others.removeAll(ended);
        for (MemberId member : heard(now)) {
            Peer peer = peers.get(member);
            if (peer != null
                    && (!peer.reply.quorumConnected() || peer.reply.health().overdue())) {
                others.remove(member);
            }
        }
        return configuration.isMajority(others);
    }

    /**
     * Whether a leader should stop. It reports at once that it does not hear a majority, so that other members can replace it.
     * But it leads for another election timeout, because lost packets may have delayed the responses.
     */
    boolean isAbandoned() {
        return !quorumConnected && now - disconnectedSince >= tuning.electionTicks();
    }

    /** Records a ballot from a message of its owner or from a rejection. */
    void noteBallot(Ballot ballot) {
        highestSeen = Ballot.max(highestSeen, ballot);
    }

    /** Follows this ballot if it is above the current one. */
    void follow(Ballot ballot) {
        noteBallot(ballot);
        if (ballot.isAbove(leader)) {
            Reason reason = reasonForChange();
            if (reason == Reason.SILENCE) {
                pauses.deposed(leader.member());
                outbox.roundTrips().forget(leader.member());
            }
            history.replaced(ballot, reason);
            leader = ballot;
            servedAt = now;
            quorumConnected = true;
            overdue = false;
            relay = null;
        }
    }

    private Reason reasonForChange() {
        if (leader.equals(Ballot.ZERO)) {
            return Reason.START;
        }
        if (leader.member().equals(outbox.self())) {
            return Objects.requireNonNullElse(
                    ownReason.get(), quorumConnected ? Reason.UNSEEN : Reason.OWN_QUORUM_LOST);
        }
        if (servedAt == NEVER) {
            return peers.containsKey(leader.member()) ? Reason.STEPPED_DOWN : Reason.PROCESS_ENDED;
        }
        return quorumConnected ? Reason.UNSEEN : Reason.SILENCE;
    }

    /**
     * A heartbeat shows that the leader serves, unless it reported that it does not hear a majority. It does not show that the
     * leader hears this node. So it only counts while a response may be late, on a link whose responses have been slow.
     */
    void onHeartbeat(Ballot ballot) {
        if (ballot.equals(leader)) {
            history.succeeded();
        }
        Peer sender = peers.get(ballot.member());
        if (ballot.equals(leader)
                && sender != null
                && sender.reply.quorumConnected()
                && now - sender.heardAt <= patience(sender) - tuning.electionTicks()) {
            servedAt = now;
        }
    }

    void onRequest(MemberId from, ElectionRequest request, long chosenUpTo, long applied) {
        QuorumDelay delay = outbox.quorumDelay();
        // stricter than overdue, so that two followers of a dead leader do not take each other for a way to it
        boolean relays =
                !overdue && !leader.member().equals(outbox.self()) && now - servedAt <= 2L * tuning.heartbeatTicks();
        Health health = new Health(overdue, Math.max(0, chosenUpTo - applied), relays, delay.millis(), delay.isBad());
        outbox.send(from, new ElectionReply(request.round(), highestSeen, leader, quorumConnected, chosenUpTo, health));
        // at most once in a tick: two members can take each other for the leader
        if (from.equals(leader.member()) && isCalm() && askedAt.lastEntry().getValue() < now) {
            ask(List.of(from));
        }
    }

    /**
     * The process of this member has ended. If it was the leader, this node does not wait for the timeout, and asks the other
     * members at the next tick. An election still needs a majority without a leader.
     */
    void onConnectionRefused(MemberId member) {
        outbox.roundTrips().forget(member);
        ended.add(member);
        if (member.equals(leader.member())) {
            servedAt = NEVER;
            peers.remove(member);
        }
    }

    void onReply(MemberId from, ElectionReply reply) {
        noteBallot(reply.ballot());
        Long asked = askedAt.get(reply.round());
        Peer before = peers.get(from);
        if (asked == null || (before != null && reply.round() < before.reply.round())) {
            return;
        }
        if (before != null) {
            pauses.answered(from, from.equals(leader.member()), asked, before.heardAt, now);
        }
        peers.put(from, answered(before, reply, asked));
        ended.remove(from);
        outbox.roundTrips().answered(from, asked, now);
        outbox.quorumDelay().answered(from, asked, now);
        follow(reply.leader());
        // a response with a lower ballot is from before the leader's election, or from a restarted member: ignore it
        if (from.equals(leader.member()) && !reply.leader().isBelow(leader)) {
            servedAt = reply.quorumConnected() ? now : NEVER;
            history.heard();
        }
    }

    private Peer answered(@Nullable Peer before, ElectionReply reply, long asked) {
        if (before == null) {
            return new Peer(reply, asked, now, now, 0, Stalls.NONE);
        }
        boolean isBack = now - before.heardAt > (long) MOST_TIMEOUTS * tuning.electionTicks();
        long backSince = isBack ? now : before.backSince;
        double usual = before.roundTrip * ROUND_TRIP_MEMORY;
        double roundTrip = asked < backSince ? usual : Math.max((double) (now - asked), usual);
        return new Peer(
                reply, asked, now, backSince, roundTrip, before.stalls.answered(tuning, asked, before.heardAt, now));
    }

    /**
     * Evaluates the leader, and asks the other members when it is time.
     *
     * @param configuration the voters
     * @param activeMembers the members to ask
     * @param leading whether this node prepares or leads under {@link #leader()}
     * @param tick the current time
     * @return whether this node should start Phase 1 under a new ballot now
     */
    boolean tick(Configuration configuration, SortedSet<MemberId> activeMembers, boolean leading, long tick) {
        now = tick;
        peers.keySet().retainAll(activeMembers);
        ended.retainAll(activeMembers);
        outbox.roundTrips().retain(activeMembers);
        outbox.quorumDelay().retain(activeMembers);
        if (configuration.epoch() != epoch) {
            epoch = configuration.epoch();
            inForceSince = now;
        }
        boolean wasQuorumConnected = quorumConnected;
        quorumConnected =
                leader.member().equals(outbox.self()) ? leading && servesMajority(configuration) : hearsLeader();
        boolean wasOverdue = overdue;
        overdue = !quorumConnected || !wasServedLately(configuration);
        if (overdue && !wasOverdue) {
            overdueSince = now;
        }
        relay = overdue && !leader.member().equals(outbox.self()) ? findRelay() : null;
        outbox.quorumDelay().tick(configuration, outbox.self(), quorumConnected || relay != null, now);
        if (wasQuorumConnected && !quorumConnected) {
            disconnectedSince = now;
        }
        if (leading && quorumConnected) {
            history.heard();
        }
        boolean isDue = configuration.isVoter(outbox.self()) && isElectionDue(configuration);
        if (disconnectedSince == now || overdueSince == now || askedAt.isEmpty() || isRoundDue()) {
            askedAllAt = now;
            ask(activeMembers);
        }
        return isDue;
    }

    /** A leader asks at the tick of its heartbeat, so that both messages share a frame, and so do their responses. */
    private boolean isRoundDue() {
        if (!quorumConnected) {
            return now - askedAllAt >= Math.min(HURRIED_TICKS, tuning.heartbeatTicks());
        }
        return now % tuning.heartbeatTicks() == 0
                && (!isCalm() || now - askedAllAt >= (long) CALM_TIMEOUTS * tuning.electionTicks());
    }

    /**
     * Whether this node follows a leader that responds fast and in each round. If the leader stops to ask, the next round of
     * this node must still have its responses before the timeout.
     */
    private boolean isCalm() {
        Peer peer = peers.get(leader.member());
        if (!quorumConnected || peer == null || peer.roundTrip > USUAL_TICKS) {
            return false;
        }
        long silence = now - Math.min(servedAt, peer.heardAt);
        return silence <= tuning.heartbeatTicks() + 1
                && silence + tuning.heartbeatTicks() + USUAL_TICKS < tuning.electionTicks();
    }
    /**
     * Whether this node is quorum-connected, and not even overdue after this number of ticks without a response.
     *
     * @param own the ballot that this node leads under
     */
    boolean staysConnected(Configuration configuration, Ballot own, int ticks) {
        if (overdue) {
            return false;
        }
        return leader.member().equals(outbox.self())
                ? leader.equals(own) && configuration.isMajority(heard(now + ticks, _ -> tuning.overdueTicks()))
                : now + ticks - servedAt <= tuning.overdueTicks();
    }

    private boolean hearsLeader() {
        return now - servedAt <= Math.max(patienceWithStalls(peers.get(leader.member())), pauses.patience(now));
    }

    /** A new leader, or a leader with new voters, gets an election timeout to hear a majority. */
    private boolean servesMajority(Configuration configuration) {
        boolean isNew = now - Math.max(servedAt, inForceSince) <= tuning.electionTicks();
        return isNew || configuration.isMajority(heard(now, this::patienceWithStalls));
    }

    private boolean wasServedLately(Configuration configuration) {
        return now - servedAt <= tuning.overdueTicks()
                || (leader.member().equals(outbox.self())
                        && configuration.isMajority(heard(now, _ -> tuning.overdueTicks())));
    }

    /** Returns a member that still hears the leader, as it has reported since this node missed the leader. */
    private @Nullable MemberId findRelay() {
        for (Map.Entry<MemberId, Peer> each : peers.entrySet()) {
            Peer peer = each.getValue();
            if (peer.reply.health().relays()
                    && peer.reply.leader().equals(leader)
                    && peer.askedAt >= overdueSince
                    && now - peer.heardAt <= tuning.overdueTicks()) {
                return each.getKey();
            }
        }
        return null;
    }

    private boolean isElectionDue(Configuration configuration) {
        List<MemberId> heard = heard(now);
        if (quorumConnected || !configuration.isMajority(heard) || !isLeaderLostToAll(heard)) {
            yieldsSince = NEVER;
            return false;
        }
        if (heard.stream().noneMatch(other -> configuration.isVoter(other) && other.compareTo(outbox.self()) > 0)) {
            return true;
        }
        yieldsSince = yieldsSince == NEVER ? now : yieldsSince;
        return now - yieldsSince >= tuning.heartbeatTicks();
    }

    /**
     * Whether all these members reported that they are not quorum-connected, in response to questions after this node lost
     * its quorum.
     */
    private boolean isLeaderLostToAll(List<MemberId> heard) {
        for (MemberId member : heard) {
            Peer peer = peers.get(member);
            if (peer != null && (peer.reply.quorumConnected() || peer.askedAt < disconnectedSince)) {
                return false;
            }
        }
        return true;
    }

    /** Returns a ballot of this node above every ballot seen, and follows it. */
    Ballot nextBallot(Ballot promised) {
        long highestRound = Math.max(Math.max(leader.round(), highestSeen.round()), promised.round());
        follow(new Ballot(highestRound + 1, outbox.self()));
        yieldsSince = NEVER;
        return leader;
    }

    private void ask(Collection<MemberId> members) {
        askedAt.put(++round, now);
        if (askedAt.size() > ROUNDS_KEPT) {
            askedAt.pollFirstEntry();
        }
        for (MemberId member : members) {
            if (!member.equals(outbox.self())) {
                outbox.send(member, new ElectionRequest(round));
                outbox.quorumDelay().asked(member, now);
            }
        }
    }

    /** The members that count as reachable at this time, including this one. */
    private List<MemberId> heard(long time) {
        return heard(time, this::patience);
    }

    private List<MemberId> heard(long time, ToLongFunction<Peer> patience) {
        List<MemberId> heard = new ArrayList<>();
        heard.add(outbox.self());
        peers.forEach((member, peer) -> {
            if (time - peer.heardAt <= patience.applyAsLong(peer)) {
                heard.add(member);
            }
        });
        return heard;
    }

    /** The timeout between a leader and a follower. An election does not wait that long for the opinion of a stalled peer. */
    private long patienceWithStalls(@Nullable Peer peer) {
        return Math.max(patience(peer), peer == null ? 0 : peer.stalls.patience());
    }

    /** The timeout after which a silent peer counts as unreachable. */
    private long patience(@Nullable Peer peer) {
        double slow = peer == null ? 0 : Math.max(0, peer.roundTrip - USUAL_TICKS);
        return Math.min(
                tuning.electionTicks() + (long) (ROUND_TRIP_FACTOR * slow),
                (long) MOST_TIMEOUTS * tuning.electionTicks());
    }
}
