package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Picks the majority that gets a write first. Ticks are too coarse to measure a member's speed, so some requests are
 * races: all voters get them together, and the first majority to answer wins. The leader competes too, with its own disk.
 */
final class QuickQuorum {
    /** The bit of the last race. A voter is quick if it has won one of the last four. */
    private static final int LAST_RACE = 1 << 3;

    private final Tuning tuning;
    private final Map<MemberId, Integer> wins = new TreeMap<>();
    private long busySince;
    private long askedAt;
    private long racedAt;

    QuickQuorum(Tuning tuning, long now) {
        this.tuning = tuning;
        this.busySince = now;
    }

    /** Whether requests have been frequent for a while. Single requests and short bursts have little to gain from batches. */
    boolean isBusy(long now) {
        return now - askedAt <= 1 && now - busySince >= tuning.electionTicks();
    }

    /**
     * Returns the voters that get the next request at once.
     *
     * @param anyway the members that get it at once in any case
     */
    List<MemberId> pick(List<MemberId> voters, Predicate<MemberId> anyway, long now) {
        boolean isRace = !isBusy(now) || now - racedAt >= tuning.heartbeatTicks();
        if (now - askedAt > tuning.heartbeatTicks()) {
            busySince = now;
        }
        askedAt = now;
        List<MemberId> picked = isRace ? voters : withQuickMajority(voters, anyway);
        if (picked.size() == voters.size()) {
            racedAt = now;
        }
        return picked;
    }

    private List<MemberId> withQuickMajority(List<MemberId> voters, Predicate<MemberId> anyway) {
        List<MemberId> picked = new ArrayList<>(voters.size());
        List<MemberId> others = new ArrayList<>(voters.size());
        int missing = voters.size() / 2 + 1;
        for (MemberId voter : voters) {
            if (anyway.test(voter)) {
                picked.add(voter);
                missing -= winsOf(voter) > 0 ? 1 : 0;
            } else if (winsOf(voter) > 0) {
                others.add(voter);
            }
        }
        if (missing > others.size()) {
            return voters;
        }
        others.sort(Comparator.comparingInt(this::winsOf));
        for (; missing > 0; missing--) {
            picked.add(others.removeLast());
        }
        return picked;
    }

    /** A majority has answered. A picked voter that has lost in spite of its head start is no longer quick. */
    void answered(List<MemberId> voters, List<MemberId> picked, List<MemberId> first) {
        boolean isOvertaken = false;
        for (MemberId member : first) {
            isOvertaken |= !picked.contains(member) && voters.contains(member);
        }
        if (!isOvertaken && picked.size() < voters.size()) {
            return;
        }
        wins.keySet().retainAll(voters);
        for (MemberId voter : voters) {
            int earlier = isOvertaken && picked.contains(voter) ? 0 : winsOf(voter) >> 1;
            wins.put(voter, first.contains(voter) ? earlier | LAST_RACE : earlier);
        }
    }

    private int winsOf(MemberId voter) {
        return wins.getOrDefault(voter, 0);
    }
}
