package dev.paxoskv.node.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.RevisionTimes.Found;
import dev.paxoskv.node.statemachine.RevisionTimes.NoTimes;
import dev.paxoskv.node.statemachine.RevisionTimes.TooEarly;
import dev.paxoskv.node.statemachine.RevisionTimes.Uncertain;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RevisionTimesTest {

    private static final long START = 1_800_000_000_000L;
    private static final long SECOND = 1_000;
    private static final long HOUR = 3_600 * SECOND;
    private static final long SESSION = 7;

    private MemoryStateStore store = new MemoryStateStore();
    private StateMachine machine = new StateMachine(store, Limits.DEFAULT);
    private long slot;

    @BeforeEach
    void openSession() {
        machine.apply(SESSION, 0, 0, new Operation.OpenSession(1, 1));
    }

    private long run(Operation operation, long millis, long jumpMillis) {
        long before = machine.revision();
        machine.apply(SESSION, ++slot, slot, operation);
        machine.date(before, millis, jumpMillis);
        machine.finishSlot(slot);
        return machine.revision();
    }

    private long write(long millis, long jumpMillis) {
        return run(Operation.Put.of(new byte[] {1}, new byte[] {2}), millis, jumpMillis);
    }

    private long write(long millis) {
        return write(millis, 0);
    }

    private RevisionTimes times() {
        return machine.view().times();
    }

    @Test
    void theFirstWriteAfterAnIdlePeriodIsNotDatedIntoIt() {
        long early = write(START);
        long late = write(START + HOUR + 500);

        assertThat(times().at(START)).isEqualTo(new TooEarly(START));
        assertThat(times().at(START + 1)).isEqualTo(new Found(early));
        assertThat(times().at(START + HOUR + 500)).isEqualTo(new Found(early));
        assertThat(times().at(START + HOUR + 501)).isEqualTo(new Found(late));
        assertThat(times().timeOf(late)).hasValue(START + HOUR);
    }

    @Test
    void aStateHasTheWritesOfASecondAsAWholeOrNotAtAll() {
        long before = write(START + 999);
        write(START + 1_100);
        long last = write(START + 1_900);
        write(START + 2_000);

        assertThat(times().at(START + 1_000)).isEqualTo(new Found(before));
        assertThat(times().at(START + 1_500)).isEqualTo(new Found(before));
        assertThat(times().at(START + 2_000)).isEqualTo(new Found(last));

        RevisionTimes.Period second = new RevisionTimes.Period(before, last, START + 1_100, START + 1_900);
        assertThat(times().around(START + 1_100)).isEmpty();
        assertThat(times().around(START + 1_101)).contains(second);
        assertThat(times().around(START + 1_900)).contains(second);
        assertThat(times().around(START + 1_901)).isEmpty();
    }

    @Test
    void revisionsFromBeforeTheFeatureLevelHaveNoTime() {
        machine.apply(SESSION, ++slot, slot, Operation.Put.of(new byte[] {1}, new byte[] {2}));
        machine.finishSlot(slot);
        assertThat(times().at(START)).isEqualTo(new NoTimes());

        long dated = write(START);

        assertThat(times().timeOf(dated - 1)).isEmpty();
        assertThat(times().timeOf(dated)).hasValue(START);
        assertThat(times().timeOf(dated + 1)).isEmpty();
        assertThat(times().at(START - HOUR)).isEqualTo(new TooEarly(START));
    }

    @Test
    void aLeaderThatIsSlightlyBehindContinuesWithTheLatestTime() {
        write(START + 1_200);
        long revision = write(START + 400);

        assertThat(times().timeOf(revision)).hasValue(START + SECOND);
        assertThat(times().at(START + 1_201)).isEqualTo(new Found(revision));
    }

    @Test
    void aClockThatGoesBackLeavesTheTimesInDoubtUntilItIsRightAgain() {
        long old = write(START);
        write(START + 2 * HOUR);
        long wrong = write(START + HOUR + SECOND);
        assertThat(times().latest()).isEqualTo(START + 2 * HOUR);
        assertThat(times().at(START + 2 * HOUR + 5 * SECOND)).isInstanceOf(Uncertain.class);

        long right = write(START + 2 * HOUR + 10 * SECOND);

        assertThat(times().timeOf(wrong)).isEmpty();
        assertThat(times().at(START + 2 * HOUR + 5 * SECOND))
                .isEqualTo(new Uncertain(old, START, START + 2 * HOUR + 10 * SECOND));
        assertThat(times().at(START + 2 * HOUR + 11 * SECOND)).isEqualTo(new Found(right));
    }

    @Test
    void theHourThatAClockSkipsHasNoState() {
        long first = write(START);
        long second = write(START + 5 * SECOND);
        long jumped = write(START + HOUR + 7 * SECOND, START + HOUR + 6 * SECOND);

        assertThat(times().at(START + 2 * SECOND)).isEqualTo(new Found(first));
        assertThat(times().at(START + HOUR / 2))
                .isEqualTo(new Uncertain(second, START + 5 * SECOND, START + HOUR + 7 * SECOND));
        assertThat(times().at(START + HOUR + 8 * SECOND)).isEqualTo(new Found(jumped));
    }

    @Test
    void aReaderDoesNotTakeAFastLeaderForAnIdlePeriod() {
        write(START);
        write(START + HOUR + SECOND);

        assertThat(times().at(START + 10 * SECOND, START + 20 * SECOND)).isInstanceOf(Uncertain.class);
    }

    @Test
    void aTimeYearsAheadIsForgottenWithItsRevisions() {
        write(START);
        write(START + 100_000 * HOUR);
        long revision = write(START + SECOND);
        assertThat(times().at(START + 2 * SECOND)).isInstanceOf(Uncertain.class);

        run(new Operation.Compact(revision), START + 300 * SECOND, 0);

        assertThat(times().at(START + 301 * SECOND)).isEqualTo(new Found(revision));
    }

    @Test
    void compactionDropsTheTimesOfItsRevisions() {
        long dropped = write(START);
        long kept = write(START + 10 * SECOND);
        write(START + 20 * SECOND);

        run(new Operation.Compact(kept), START + HOUR, 0);

        assertThat(times().spans()).hasSize(2);
        assertThat(times().timeOf(dropped)).isEmpty();
        assertThat(times().at(START + 5 * SECOND)).isEqualTo(new TooEarly(START + 10 * SECOND));
        assertThat(times().at(START + 15 * SECOND)).isEqualTo(new Found(kept));
    }

    @Test
    void aLongHistoryGetsCoarserButNeverShowsALaterWrite() {
        int seconds = RevisionTimes.MAX_SPANS + 5_000;
        RevisionTimes times = RevisionTimes.NONE;
        for (int second = 1; second <= seconds; second++) {
            times = times.after(second, second + 1, START + second * SECOND, 0);
        }

        assertThat(times.spans()).hasSizeLessThanOrEqualTo(RevisionTimes.MAX_SPANS);
        for (int second = 10; second <= seconds; second += 7) {
            long lacks = second > seconds - RevisionTimes.MAX_SPANS / 2 ? 0 : 8;
            assertThat(((Found) times.at(START + second * SECOND)).revision()).isBetween(second - lacks, (long) second);
        }
    }

    @Test
    void timesSurviveARestartAndARestore() {
        write(START);
        write(START + 10 * SECOND);
        write(START + 20 * SECOND);
        write(START + 15 * SECOND);
        RevisionTimes before = times();
        long hash = machine.stateHash();
        machine.saveMeta();

        store = store.copy();
        machine = new StateMachine(store, Limits.DEFAULT);

        assertThat(machine.stateHash()).isEqualTo(hash);
        assertThat(times()).usingRecursiveComparison().isEqualTo(before);
        try (CapturedState state = machine.capture()) {
            assertThat(RevisionTimesCodec.decode(StateRestorer.withoutSessions(state.sessions()))
                            .times())
                    .usingRecursiveComparison()
                    .isEqualTo(before);
            assertThat(ExportedState.of(state.sessions()).leases()).isEmpty();
        }
    }
}
