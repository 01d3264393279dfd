package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Message.Rejection;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The leader's heartbeat rounds, and the reads that wait for one. This is the read index of Ongaro's dissertation, section
 * 6.4, with heartbeats that carry the leader's ballot.
 *
 * <p>A read gets its index as soon as a majority has acknowledged, in this leader's ballot, a round that started after the
 * read arrived. Any number of reads can share a round.
 */
final class ReadIndexQueue {
    private final Outbox outbox;
    private final Configurations configurations;
    private final Map<MemberId, Long> acknowledged = new TreeMap<>();
    private final List<Long> arrived = new ArrayList<>();
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long round;

    ReadIndexQueue(Outbox outbox, Configurations configurations) {
        this.outbox = outbox;
        this.configurations = configurations;
    }

    int size() {
        return arrived.size() + waiting.size();
    }

    /** Adds a new read without an index. */
    void add(long request) {
        arrived.add(request);
    }

    /** Gives new reads this index. The next round confirms them. */
    void assignIndex(long index) {
        for (long request : arrived) {
            waiting.addLast(new Waiting(request, index, round + 1));
        }
        arrived.clear();
    }

    /** Starts a round, and returns its number. */
    long startRound() {
        return ++round;
    }

    /** Whether reads wait that no started round confirms, and the last round has ended. */
    boolean wantsRound(long chosenUpTo) {
        return !waiting.isEmpty()
                && waiting.getLast().round > round
                && (waiting.getFirst().round > round || confirmed(governing(chosenUpTo)) == round);
    }

    /** Ignores a round that has not started, because it would confirm reads that arrive later. */
    void onAck(MemberId from, long ackedRound) {
        if (ackedRound <= round) {
            acknowledged.merge(from, ackedRound, Math::max);
        }
    }

    /**
     * Completes the reads whose round is acknowledged by a majority of the configuration for the first slot that the read
     * does not see. Another leader needs promises of a majority of exactly these members to choose a value there. If that
     * configuration has been replaced, its members may be gone: then the read sees everything that is chosen now.
     */
    void answer(long chosenUpTo) {
        if (waiting.isEmpty()) {
            return;
        }
        Configuration governing = governing(chosenUpTo);
        long confirmed = confirmed(governing);
        assert confirmed <= round : "protocol rule 8 (iii): round " + confirmed + " is confirmed before it starts";
        while (!waiting.isEmpty() && waiting.getFirst().round <= confirmed) {
            Waiting read = waiting.removeFirst();
            assert configurations.governing(chosenUpTo + 1).isMajority(acknowledgers(read.round))
                    : "protocol rule 8 (iii): no majority has acknowledged round " + read.round;
            boolean overtaken = governing(read.index).epoch() != governing.epoch();
            outbox.add(new Effect.ReadReady(read.request, overtaken ? chosenUpTo : read.index));
        }
    }

    /** Whether this node and one other member are the majority that {@link #answer} requires for this read index. */
    boolean isConfirmedBy(MemberId member, long index) {
        return governing(index).isMajority(List.of(outbox.self(), member));
    }

    private Configuration governing(long index) {
        return configurations.governing(index + 1);
    }

    /** The latest round that a majority acknowledged. This node, which is the leader, acknowledges each round when it starts. */
    private long confirmed(Configuration configuration) {
        List<Long> rounds = new ArrayList<>();
        List<MemberId> voters = configuration.voters();
        for (MemberId voter : voters) {
            rounds.add(voter.equals(outbox.self()) ? round : acknowledged.getOrDefault(voter, 0L));
        }
        rounds.sort(null);
        return rounds.get((voters.size() - 1) / 2);
    }

    /** The members that have acknowledged this round or a later one. */
    private List<MemberId> acknowledgers(long atLeast) {
        List<MemberId> members = new ArrayList<>(acknowledged.size() + 1);
        members.add(outbox.self());
        acknowledged.forEach((member, last) -> {
            if (last >= atLeast) {
                members.add(member);
            }
        });
        return members;
    }

    /** The leadership has ended. */
    void rejectAll() {
        for (long request : arrived) {
            outbox.add(new Effect.ReadRejected(request, Rejection.NOT_LEADER));
        }
        arrived.clear();
        for (Waiting read : waiting) {
            outbox.add(new Effect.ReadRejected(read.request, Rejection.NOT_LEADER));
        }
        waiting.clear();
    }

    private record Waiting(long request, long index, long round) {}
}
