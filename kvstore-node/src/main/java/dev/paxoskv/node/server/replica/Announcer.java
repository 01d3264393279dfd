package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.ElectionCause;
import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Reports changes of a node's role in its cluster to the log and to the listener. Runs in a round of the core. */
final class Announcer {
    private static final Logger LOG = Logger.getLogger(Replica.class);

    private final String name;
    private final ReplicaListener listener;
    private final Duration tick;
    private ElectionCause toldElection = ElectionCause.NONE;
    private long toldSettled;
    private long toldLatest;

    Announcer(String name, ReplicaListener listener, Duration tick) {
        this.name = name;
        this.listener = listener;
        this.tick = tick;
    }

    void leadershipChanged(Effect.LeadershipChanged change) {
        LOG.infof("%s: %s", name, describe(change));
        listener.leadershipChanged(change.role(), change.leader());
    }

    private static String describe(Effect.LeadershipChanged change) {
        return switch (change.role()) {
            case LEADER -> "is the leader with ballot " + change.leader();
            case CANDIDATE -> "is preparing ballot " + change.leader();
            case FOLLOWER -> "is following ballot " + change.leader();
        };
    }

    void configurationChanged(Effect.ConfigurationChanged change) {
        Configuration latest = change.latest();
        String members = latest.members().stream().map(Announcer::describe).collect(Collectors.joining(", "));
        LOG.infof("%s: configuration %d, at log index %d: %s", name, latest.epoch(), change.slot(), members);
    }

    private static String describe(Member member) {
        return member.name() + " (" + member.id() + ") " + member.role().name().toLowerCase(Locale.ROOT);
    }

    String describe(ElectionCause cause, Configuration members) {
        String former = nameOf(cause.former(), members);
        String time = tick.multipliedBy(cause.ticks()).toMillis() + " ms";
        return switch (cause.reason()) {
            case START -> "this node has had no leader since its start " + time + " ago";
            case SILENCE -> former + " did not respond for " + time;
            case PROCESS_ENDED -> former + " refuses connections, and did not respond for " + time;
            case STEPPED_DOWN -> former + " stepped down or lost its quorum";
            case TRANSFER -> former + " transferred the leadership";
            case UNSEEN ->
                (former.equals(name) ? "a higher ballot preempted this node" : "this node saw no fault of " + former)
                        + "; see the log of " + nameOf(cause.ballot().member(), members);
            case OWN_PAUSE -> "this node did not run for " + time;
            case OWN_QUORUM_LOST -> "this node had no quorum for " + time;
            case OWN_DISK -> "the disk of this node was too slow";
            case OWN_LINKS -> "the links of this node were too slow";
            case PREEMPTED -> "a member had promised a higher ballot";
            case PHASE_ONE_TIMEOUT -> "the previous ballot timed out";
        };
    }

    private static String nameOf(MemberId id, Configuration members) {
        return members.members().stream()
                .filter(member -> member.id().equals(id))
                .map(Member::name)
                .findFirst()
                .orElse("member " + id);
    }

    /** The ballot or the newest configuration may have changed, or the previous configuration may no longer be needed. */
    void status(PaxosNode.Status status) {
        Configuration lastSettled = status.lastSettled();
        Configuration latest = status.latest();
        if (!status.election().equals(toldElection)) {
            toldElection = status.election();
            String reason = describe(toldElection, latest);
            LOG.infof("%s: reason for the election with ballot %s: %s", name, toldElection.ballot(), reason);
            listener.election(toldElection, reason);
        }
        if (lastSettled.epoch() != toldSettled || latest.epoch() != toldLatest) {
            toldSettled = lastSettled.epoch();
            toldLatest = latest.epoch();
            listener.configurationChanged(lastSettled, latest);
        }
    }
}
