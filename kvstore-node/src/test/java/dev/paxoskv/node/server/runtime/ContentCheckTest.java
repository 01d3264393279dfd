package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.ContentComparison.Hash;
import dev.paxoskv.node.paxos.standing.ContentRounds.Progress;
import dev.paxoskv.node.paxos.standing.ContentRounds.Round;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.server.transport.HistoryKeeper;
import dev.paxoskv.node.server.transport.SharedStanding;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContentCheckTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId SECOND = new MemberId(2);
    private static final MemberId THIRD = new MemberId(3);
    private static final long REVISION = 4;

    private final HistoryKeeper keeper = new HistoryKeeper(SELF, () -> 0, () -> new byte[0], _ -> {});
    private final SharedStanding standing = keeper.start();
    private final StateMachine machine = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);

    /** The store shares this array. Each key with it takes one step of a scan. */
    private final byte[] value = new byte[1 << 20];

    private Supplier<Optional<ReadView>> newest = () -> Optional.of(machine.view());
    private int scans;
    private int views;
    private ContentCheck check = check(Duration.ZERO);

    @BeforeEach
    void fill() {
        List<Member> voters = Stream.of(SELF, SECOND, THIRD)
                .map(id -> new Member(id, "n" + id.value(), Member.Role.VOTER, "h:" + id.value(), "h:8", "h:9"))
                .toList();
        standing.report(now -> now.configured(List.of(new Configuration(1, voters))));
        apply(new Operation.OpenSession(1, 1));
        while (machine.revision() < REVISION) {
            put();
        }
    }

    @AfterEach
    void close() {
        keeper.close();
    }

    @Test
    void aFlippedBitTakesTheNodeOutUntilAStartFindsTheRightValue() {
        othersHashed(SECOND, THIRD);
        value[5] ^= 8;
        tick(1);
        assertThat(standing.verdict().isOut()).isTrue();

        check = check(Duration.ZERO);
        tick(100);
        assertThat(standing.verdict().isOut()).isTrue();
        assertThat(scans).isEqualTo(2);

        value[5] ^= 8;
        check = check(Duration.ZERO);
        tick(1);
        assertThat(standing.verdict()).isEqualTo(Verdict.IN);
    }

    @Test
    void writesAndACompactionUpToTheRevisionDoNotDisturbAScan() {
        othersHashed(SECOND, THIRD);
        newest = () -> {
            put();
            apply(new Operation.Compact(REVISION));
            return Optional.of(machine.view());
        };
        tick(1);
        assertThat(scans).isOne();
        assertThat(standing.verdict()).isEqualTo(Verdict.IN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"compaction", "repair", "stop", "newer round"})
    void anInterruptedScanReportsNothing(String event) {
        othersHashed(SECOND, THIRD);
        put();
        newest = () -> {
            if (++views == 4) {
                switch (event) {
                    case "compaction" -> apply(new Operation.Compact(REVISION + 1));
                    case "stop" -> check.close();
                    case "newer round" -> announce(new Round(2, REVISION + 1));
                    default -> {
                        return Optional.empty();
                    }
                }
            }
            return Optional.of(machine.view());
        };
        tick(1);
        assertThat(scans).isZero();
        assertThat(standing.verdict()).isEqualTo(Verdict.IN);
        assertThat(progress().isFinished()).isEqualTo(!event.equals("newer round"));
    }

    @ParameterizedTest
    @ValueSource(ints = {29, 30})
    void aMemberThatLagsWaitsHalfAMinuteForTheRevision(int seconds) {
        announce(new Round(1, REVISION + 1));
        tick(seconds);
        put();
        tick(1);
        assertThat(scans).isEqualTo(seconds < 30 ? 1 : 0);
        assertThat(progress().isFinished()).isTrue();
    }

    @Test
    void beginsARoundAfterTheInterval() {
        check = check(Duration.ofSeconds(5));
        announce(new Round(0, 0));
        tick(4);
        assertThat(scans).isZero();
        tick(1);
        assertThat(scans).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutAnIntervalOnlyADisputeBeginsARound(boolean differs) {
        othersHashed(SECOND);
        value[0] = (byte) (differs ? 1 : 0);
        tick(61);
        assertThat(scans).isEqualTo(differs ? 2 : 1);
    }

    @Test
    void aWitnessThatSendsNoHashKeepsTheNodeInForThreeMinutes() {
        standing.report(now -> now.acceptedBy(THIRD));
        othersHashed(SECOND);
        value[0] = 1;
        tick(180);
        assertThat(standing.verdict().isOut()).isFalse();
        tick(1);
        assertThat(standing.verdict().isOut()).isTrue();
    }

    private ContentCheck check(Duration interval) {
        return new ContentCheck(standing, () -> newest.get(), interval, () -> scans++);
    }

    private Progress progress() {
        return standing.get(now -> now.rounds().progress());
    }

    private void othersHashed(MemberId... members) {
        announce(new Round(1, REVISION));
        Hash hash = new Hash(REVISION, machine.view().hash(REVISION));
        Stream.of(members)
                .forEach(member -> standing.report(now -> now.content().heard(member, hash)));
    }

    private void announce(Round round) {
        standing.report(now -> now.rounds().heard(SECOND, new Progress(round, true)));
    }

    private void tick(int seconds) {
        for (int second = 0; second < seconds; second++) {
            check.tick();
        }
    }

    private void put() {
        apply(Operation.Put.of(new byte[] {(byte) (machine.revision() % 5)}, value));
    }

    private void apply(Operation operation) {
        long slot = machine.appliedSlot();
        machine.apply(1, slot, slot, operation);
        machine.finishSlot(slot + 1);
    }
}
