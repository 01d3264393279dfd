package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.ElectionCause.Reason;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests elections of three members on a network that loses packets. */
class ElectionTest {
    private static final Tuning TUNING = Tuning.defaults();
    private static final double LOSS = 0.1;

    /** TCP retransmits a lost packet after 200 ms, and after 400 ms more if it is lost again. */
    private static final int FIRST_RETRANSMISSION = 10;

    private static final int SECOND_RETRANSMISSION = 30;

    private final Map<MemberId, PaxosNode> nodes = new TreeMap<>();
    private final Map<Stream, Deque<Sent>> streams = new TreeMap<>();
    private final Deque<Envelope> toSelf = new ArrayDeque<>();
    private SplittableRandom random = new SplittableRandom(1);
    private double loss;
    private long now;
    private long silentUntil;
    private int elections;
    private MemberId frozen = MemberId.NONE;
    private final Map<Stream, Integer> questions = new TreeMap<>();

    /** A connection delivers its messages in order, so a lost packet delays all later ones. */
    private record Stream(MemberId from, MemberId to) implements Comparable<Stream> {
        @Override
        public int compareTo(Stream other) {
            int senders = from.compareTo(other.from);
            return senders != 0 ? senders : to.compareTo(other.to);
        }
    }

    private record Sent(Envelope envelope, long arrivesAt) {}

    /** With earlier rules, seeds 5, 10, 119 and 252 had an election. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 5, 10, 119, 252})
    void lostPacketsCauseNoElection(long seed) {
        random = new SplittableRandom(seed);
        electLeader();

        loss = LOSS;
        run(500); // until all members have measured slow round trips
        elections = 0;
        run(10_000);
        assertThat(elections).isZero();
    }

    /** TCP estimates a longer round-trip time after a loss, so the next loss causes a much longer silence. */
    @Test
    void longSilenceAfterSlowResponsesCausesNoElection() {
        electLeader();
        elections = 0;

        run(TUNING.heartbeatTicks() - 1); // so that the next questions wait for the whole silence
        silence(13);
        run(5);
        silence(50);
        run(100);

        assertThat(elections).isZero();
    }

    @Test
    void calmFollowersRarelyAskEachOther() {
        electLeader();
        MemberId leader = node(new MemberId(1)).status().leader().member();
        questions.clear();

        run(90 * TUNING.heartbeatTicks());

        assertThat(questions)
                .hasSize(6)
                .allSatisfy((stream, asked) ->
                        assertThat(asked).isEqualTo(stream.from.equals(leader) || stream.to.equals(leader) ? 90 : 10));
    }

    @Test
    void followersAskEachOtherBeforeASilentLeaderTimesOut() {
        electLeader();
        questions.clear();

        silence(TUNING.electionTicks() - TUNING.heartbeatTicks());

        assertThat(questions).hasSize(6);
    }

    @Test
    void followersReportTheSilenceInRealTime() {
        electLeader();
        assertThat(cause(1).reason()).isEqualTo(Reason.START);
        frozen = cause(1).ballot().member();
        step(new MemberId(1), new Input.Paused(100));
        run(2 * TUNING.electionTicks());
        assertThat(List.of(cause(1), cause(2)))
                .allMatch(cause ->
                        cause.reason() == Reason.SILENCE && cause.former().equals(frozen));
        assertThat(cause(2).ticks()).isBetween(16L, 20L);
        assertThat(cause(1).ticks()).isBetween(116L, 120L);

        frozen = MemberId.NONE;
        step(new MemberId(3), new Input.Paused(30));
        run(TUNING.heartbeatTicks());
        assertThat(cause(3)).isEqualTo(new ElectionCause(cause(2).ballot(), new MemberId(3), Reason.OWN_PAUSE, 30));
    }

    @Test
    void followersReportThatTheLeadersProcessHasEnded() {
        electLeader();
        frozen = cause(1).ballot().member();
        nodes.keySet().forEach(member -> step(member, new Input.ConnectionRefused(frozen)));
        run(TUNING.electionTicks());
        assertThat(List.of(cause(1), cause(2))).map(ElectionCause::reason).containsOnly(Reason.PROCESS_ENDED);
    }

    @Test
    void bothEndsReportATransfer() {
        electLeader();
        step(new MemberId(3), new Input.Transfer(1, new MemberId(1)));
        run(TUNING.electionTicks());
        assertThat(List.of(cause(1), cause(2), cause(3)))
                .map(ElectionCause::reason)
                .containsExactly(Reason.TRANSFER, Reason.UNSEEN, Reason.TRANSFER);
    }

    private ElectionCause cause(long member) {
        return node(new MemberId(member)).status().election();
    }

    private void electLeader() {
        Genesis genesis = genesis();
        for (MemberId member : genesis.configuration().voters()) {
            nodes.put(member, new PaxosNode(TUNING, genesis, member, Recovered.nothing()));
        }
        run(200);
        assertThat(elections).isPositive();
    }

    /** Delays all messages until this number of ticks has passed. */
    private void silence(int ticks) {
        silentUntil = now + ticks;
        run(ticks);
    }

    private static Genesis genesis() {
        return new Genesis(
                new ClusterId(5),
                256,
                new Configuration(
                        1,
                        LongStream.rangeClosed(1, 3)
                                .mapToObj(id -> new Member(
                                        new MemberId(id), "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id))
                                .toList()));
    }

    private void run(int ticks) {
        for (int i = 0; i < ticks; i++) {
            now++;
            nodes.keySet().forEach(member -> step(member, new Input.Tick()));
            while (deliverNext()) {}
        }
    }

    private boolean deliverNext() {
        for (Deque<Sent> stream : streams.values()) {
            if (!stream.isEmpty() && stream.getFirst().arrivesAt <= now) {
                Envelope envelope = stream.removeFirst().envelope;
                step(envelope.to(), new Input.Received(envelope));
                return true;
            }
        }
        return false;
    }

    private void step(MemberId member, Input input) {
        if (member.equals(frozen)) {
            return;
        }
        PaxosNode node = node(member);
        node.step(input).forEach(effect -> execute(member, effect));
        while (!toSelf.isEmpty()) {
            node.step(new Input.Received(toSelf.removeFirst())).forEach(effect -> execute(member, effect));
        }
    }

    private PaxosNode node(MemberId member) {
        return Objects.requireNonNull(nodes.get(member));
    }

    private void execute(MemberId member, Effect effect) {
        switch (effect) {
            case Effect.Send(Envelope envelope) -> send(envelope);
            case Effect.Persist write -> {
                write.sendAfterSync().forEach(this::send);
                node(member).step(new Input.Persisted(write.id(), 1)).forEach(next -> execute(member, next));
            }
            case Effect.LeadershipChanged change -> elections += change.role() == Effect.Role.CANDIDATE ? 1 : 0;
            default -> {}
        }
    }

    private void send(Envelope envelope) {
        if (envelope.to().equals(envelope.from())) {
            toSelf.addLast(envelope);
            return;
        }
        if (envelope.message() instanceof Message.ElectionRequest) {
            questions.merge(new Stream(envelope.from(), envelope.to()), 1, Integer::sum);
        }
        Deque<Sent> stream =
                streams.computeIfAbsent(new Stream(envelope.from(), envelope.to()), empty -> new ArrayDeque<>());
        long earliest = stream.isEmpty() ? silentUntil : stream.getLast().arrivesAt;
        stream.addLast(new Sent(envelope, Math.max(earliest, now + delay())));
    }

    private int delay() {
        if (random.nextDouble() >= loss) {
            return 0;
        }
        return random.nextDouble() >= loss ? FIRST_RETRANSMISSION : SECOND_RETRANSMISSION;
    }
}
