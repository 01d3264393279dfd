package dev.paxoskv.node.paxos.preference;

import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader transfers the leadership to a voter with a higher priority. Elections ignore priorities, so a
 * preference never keeps a cluster from having a leader.
 *
 * <p>Followers observe too, so that the next leader knows who has failed as a leader. Times are in milliseconds.
 */
public final class LeaderPreference {
    /** For this long before a transfer, no election has happened, and no voter has come, gone or restarted. */
    static final long CALM = 30_000;

    /** The wait after a member gave way without a restart. An administrator or its own slowness was the reason. */
    static final long HOLD = 600_000;

    /** A member's failures are forgotten when it has led for this long. */
    static final long PROVEN = 3_600_000;

    /** Each failure after the first makes the wait four times as long, which ends at 8.5 hours. */
    private static final int MAX_FAILURES = 6;

    private final Map<MemberId, History> histories = new TreeMap<>();
    private Ballot ballot = Ballot.ZERO;
    private MemberId asked = MemberId.NONE;
    private long observedAt;
    private long ledSince;
    private long calmSince;

    /**
     * A voter that serves clients.
     *
     * @param uptime the age of its process
     * @param links the number of members that it reaches
     * @param fit whether it has caught up, has space, and has no slow disk
     */
    public record Voter(MemberId id, long priority, long uptime, int links, boolean fit) {}

    private static final class History {
        private long priority;
        private long uptime;
        private long seenAt;
        private long fitSince;
        private int failures;
        private boolean serves;
        private boolean fit;
        private boolean gaveWay;

        long patience() {
            return CALM << (2 * (Math.clamp(failures, 1, MAX_FAILURES) - 1));
        }
    }

    /**
     * Takes note of the cluster, which must happen several times within {@link #CALM}.
     *
     * @param leader the ballot that this member follows or leads
     * @param voters all voters
     * @param serving those that serve
     * @return the member to which this one must transfer the leadership now
     */
    public Optional<MemberId> observe(
            long now, MemberId self, Ballot leader, Collection<MemberId> voters, List<Voter> serving) {
        Optional<Voter> leading = find(serving, leader.member());
        if (histories.keySet().retainAll(voters) || leading.isEmpty() || now - observedAt >= CALM) {
            calmSince = now;
        }
        observedAt = now;
        leading.ifPresent(voter -> noteLeader(now, leader, voter));
        int links = leading.map(Voter::links).orElse(0);
        voters.forEach(id -> noteVoter(now, historyOf(id), find(serving, id).orElse(null), links));
        Optional<MemberId> successor = leading.filter(voter -> voter.id().equals(self) && now - calmSince >= CALM)
                .flatMap(own -> serving.stream()
                        .filter(voter -> voter.priority() > own.priority() && isDue(now, voter))
                        .max(Comparator.comparingLong(Voter::priority)))
                .map(Voter::id);
        successor.ifPresent(id -> {
            asked = id;
            calmSince = now;
            historyOf(id).fitSince = now;
            historyOf(id).failures++; // until it is seen to lead
        });
        return successor;
    }

    private void noteLeader(long now, Ballot current, Voter leader) {
        if (!current.equals(ballot)) {
            History former = histories.get(ballot.member());
            if (former != null && former.priority > leader.priority()) {
                former.failures++;
                former.fitSince = now;
                former.gaveWay = former.seenAt - former.uptime <= ledSince;
            }
            if (asked.equals(leader.id())) {
                historyOf(asked).failures--;
            }
            asked = MemberId.NONE;
            ballot = current;
            ledSince = now;
            calmSince = now;
        }
        histories.values().forEach(each -> each.gaveWay &= each.priority > leader.priority());
        if (now - ledSince >= PROVEN) {
            historyOf(leader.id()).failures = 0;
        }
    }

    private void noteVoter(long now, History history, @Nullable Voter voter, int linksOfLeader) {
        boolean restarted = voter != null && voter.uptime() < Math.max(history.uptime, now - history.seenAt);
        if (restarted || history.serves != (voter != null)) {
            calmSince = now;
        }
        if (restarted || !history.fit) {
            history.fitSince = now;
        }
        history.gaveWay &= !restarted;
        history.serves = voter != null;
        history.fit = voter != null && voter.fit() && voter.links() >= linksOfLeader;
        if (voter != null) {
            history.priority = voter.priority();
            history.uptime = voter.uptime();
            history.seenAt = now;
        }
    }

    private boolean isDue(long now, Voter voter) {
        History history = historyOf(voter.id());
        boolean held = now - ledSince < HOLD
                && histories.values().stream()
                        .anyMatch(each -> each.gaveWay && each.serves && each.priority >= voter.priority());
        return !held && history.fit && now - history.fitSince >= history.patience();
    }

    private History historyOf(MemberId id) {
        return histories.computeIfAbsent(id, _ -> new History());
    }

    private static Optional<Voter> find(List<Voter> voters, MemberId id) {
        return voters.stream().filter(voter -> voter.id().equals(id)).findFirst();
    }
}
