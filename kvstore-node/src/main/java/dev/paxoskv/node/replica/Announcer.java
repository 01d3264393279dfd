package dev.paxoskv.node.replica;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Reports changes of a node's role in its cluster to the log and to the listener. Runs in a round of the core. */
final class Announcer {
    private static final Logger LOG = Logger.getLogger(Replica.class);

    private final String name;
    private final ReplicaListener listener;
    private long toldSettled;
    private long toldLatest;

    Announcer(String name, ReplicaListener listener) {
        this.name = name;
        this.listener = listener;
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

    /** The newest configuration may have changed, or the previous one may no longer be needed. */
    void status(PaxosNode.Status status) {
        Configuration lastSettled = status.lastSettled();
        Configuration latest = status.latest();
        if (lastSettled.epoch() != toldSettled || latest.epoch() != toldLatest) {
            toldSettled = lastSettled.epoch();
            toldLatest = latest.epoch();
            listener.configurationChanged(lastSettled, latest);
        }
    }

    void removed(String text) {
        LOG.warnf("%s: %s", name, text);
    }

    void diverged(Effect.Diverged diverged) {
        LOG.errorf(
                "%s: the state of member %s differs from this one's after log index %d, and no majority decides which is correct. Compare"
                        + " the members' hashes, and replace the member that differs",
                name, diverged.member(), diverged.slot());
        listener.diverged(diverged.member(), diverged.slot());
    }
}
