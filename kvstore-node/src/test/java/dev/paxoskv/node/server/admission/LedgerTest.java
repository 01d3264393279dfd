package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.scope.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule for memory. A client never finishes unless the test ends its call. */
class LedgerTest {
    private static final int MB = 1 << 20;
    private static final int LIMIT = 64 * MB;

    private final Ledger ledger = new Ledger(() -> LIMIT, () -> LIMIT / 4, () -> 0);
    private final List<Call> holders = new ArrayList<>();

    private final class Call {
        final Scope scope = new Scope();
        final Ledger.Claim claim;
        final Object client;
        final int bytes;

        Call(Object client, int bytes) {
            this.client = client;
            this.bytes = bytes;
            claim = ledger.claim(client, scope);
            if (claim.reserve(bytes, () -> holders.add(this))) {
                holders.add(this);
            }
        }

        void end() {
            holders.remove(this);
            scope.end();
        }
    }

    private void hoard(int clients, int calls, int bytes) {
        IntStream.range(0, clients * calls).forEach(i -> {
            var _ = new Call(i / calls, bytes);
        });
    }

    @ParameterizedTest
    @CsvSource({"3, 1, 25000000", "2, 1, 100000000", "5, 120, 1000000", "1000, 1, 1000000", "1, 10000, 100000"})
    void clientsThatNeverFinishLeaveRoomForANeighbor(int clients, int calls, int bytes) {
        hoard(clients, calls, bytes);
        assertThat(ledger.waits().waiting()).isPositive();
        assertThat(holders)
                .contains(new Call("neighbor", 100_000), new Call("neighbor", 100_000), new Call("neighbor", 100_000));
    }

    @Test
    void idleReservationsTakeHalfOfTheSparePoolAndTheirBytesStillFit() {
        hoard(1000, 1, MB);
        List<Call> idle = List.copyOf(holders);
        idle.forEach(call -> call.claim.moveToSpare());
        assertThat(holders).hasSize(idle.size() + LIMIT / 4 / 2 / MB);
        assertThat(holders).allMatch(call -> call.claim.charge(call.scope).set(MB));
        Call waiting = new Call("neighbor", MB);
        assertThat(waiting.claim.charge(waiting.scope).set(Http2Intake.FIRST_WINDOW))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"8, true", "15, false"})
    void theBytesOfALostReservationMakeWayIfTheSparePoolHasSpace(int arrived, boolean makeWay) {
        ledger.claim("other", new Scope()).occupy(20 * MB);
        Call silent = new Call("silent", 24 * MB);
        assertThat(silent.claim.charge(silent.scope).set((long) arrived * MB)).isTrue();
        Call next = new Call("next", 30 * MB);
        assertThat(holders).doesNotContain(next);

        silent.claim.revoke();
        assertThat(holders.contains(next)).isEqualTo(makeWay);
    }

    @Test
    void waitingClientsTakeTurnsAndTheCallsOfEachKeepTheirOrder() {
        Scope others = new Scope();
        Ledgers.occupy(ledger, others);
        List<Call> busy = List.of(new Call("busy", MB), new Call("busy", MB), new Call("busy", MB));
        Call late = new Call("late", MB);
        others.end();
        assertThat(holders).containsExactly(busy.get(0), late, busy.get(1), busy.get(2));
    }

    @Test
    void oneClientCanUseThreeQuartersAndStillMakeSmallCalls() {
        hoard(1, 100, MB);
        assertThat(ledger.used()).isEqualTo(49L * MB);
        assertThat(holders).contains(new Call(0, 100_000), new Call("other", 8 * MB));
        assertThat(ledger.largestHolder()).isEqualTo(new Ledger.Holder("0", 49L * MB + 100_000));
    }

    @Test
    void bytesCountOnceAtTheirTrueSize() {
        Call list = new Call("lister", 100 * MB);
        assertThat(list.claim.charge(list.scope).set(99 * MB)).isTrue();
        assertThat(ledger.used()).isEqualTo(100 * MB);
        list.claim.release();
        assertThat(ledger.used()).isEqualTo(99 * MB);
    }

    @Test
    void onlyBytesWithoutAReservationAreRefused() {
        Call call = new Call("client", MB);
        Ledgers.exhaust(ledger, new Scope());
        Ledger.Charge charge = call.claim.charge(call.scope);
        assertThat(charge.set(8 * MB)).isTrue();
        assertThat(charge.set(8 * MB + 1)).isFalse();
        assertThat(ledger.claim("client", call.scope).charge(call.scope).set(1)).isFalse();
    }

    @Test
    void theFirstWindowsOfWaitingRequestsBlockNoReservation() {
        Scope others = new Scope();
        Ledgers.occupy(ledger, others);
        for (int i = 0; i < 2000; i++) {
            Call waiting = new Call(i, MB);
            var _ = waiting.claim.charge(waiting.scope).set(64 << 10);
        }
        assertThat(ledger.used()).isBetween(ledger.capacity() - MB, ledger.capacity());
        others.end();
        assertThat(holders).hasSizeGreaterThan(60);
    }

    @Test
    void theSmallCallsOfAClientNeitherCountNorWaitForItsLargeOne() {
        hoard(1, 1, 32 * MB);
        ledger.claim("other", new Scope()).occupy(24 * MB);
        hoard(1, 1, 30 * MB);
        assertThat(holders).contains(new Call(0, 100_000));

        Scope others = new Scope();
        ledger.claim("third", others).occupy(8 * MB);
        Call small = new Call(0, 100_000);
        assertThat(holders).doesNotContain(small);
        others.end();
        assertThat(holders).contains(small);
    }

    @Test
    void aStreamKeepsItsRoomForAPartOfTheSameSizeWhenAllMemoryIsTaken() {
        Call stream = new Call(0, MB);
        while (ledger.claim(new Object(), new Scope()).charge(new Scope()).set(100_000)) {
            assertThat(ledger.used()).isLessThan(ledger.capacity());
        }

        assertThat(stream.claim.reserve(MB + 1000, () -> {})).isTrue();
        assertThat(stream.claim.reserve(2 * MB, () -> {})).isFalse();
    }

    @Test
    void aStreamKeepsItsRoomForALargerPart() {
        Call stream = new Call(0, 100_000);
        hoard(1, 100, MB);
        assertThat(stream.claim.reserve(2 * MB, () -> {})).isTrue();
        assertThat(stream.claim.reserve(20 * MB, () -> {})).isFalse();
    }

    @Test
    void aListPassesALargerOneThatItDoesNotDelay() {
        hoard(2, 1, 32 * MB);
        assertThat(holders).contains(new Call("small", 10 * MB)).doesNotContain(new Call("next", 10 * MB));
    }

    @Test
    void answersFarAboveTheirEstimateAreSentAndStopFurtherWrites() {
        hoard(1, 48, MB);
        List<Call> executed = List.copyOf(holders.subList(0, 12));
        Call repeated = holders.getLast();
        executed.getFirst().claim.occupy(6 * MB);
        assertThat(repeated.claim.reserve(MB, () -> {})).isTrue();

        for (Call call : executed) {
            call.claim.occupy(6 * MB);
            assertThat(call.claim.charge(call.scope).set(6 * MB)).isTrue();
        }
        AtomicBoolean granted = new AtomicBoolean();
        assertThat(repeated.claim.reserve(MB, () -> granted.set(true))).isFalse();
        executed.forEach(Call::end);
        assertThat(granted).isTrue();
    }

    @Test
    void aLargeClaimDoesNotStarveAmongSmallOnes() {
        hoard(100, 1, MB);
        Call list = new Call("lister", 30 * MB);
        for (int i = 0; i < 100 && !holders.contains(list); i++) {
            Call done = holders.getFirst();
            done.end();
            var _ = new Call(done.client, MB);
        }
        assertThat(holders).contains(list);
    }

    @Test
    void theLimitHoldsAndEveryClaimIsGrantedOrCanceled() {
        for (int seed = 0; seed < 50; seed++) {
            Random dice = new Random(seed);
            List<Call> all = new ArrayList<>();
            for (int step = 0; step < 300; step++) {
                all.add(new Call(dice.nextInt(8), dice.nextInt(1, 1 << dice.nextInt(12, 26))));
                all.get(dice.nextInt(all.size())).end();
                assertThat(ledger.used())
                        .as("seed %d", seed)
                        .isLessThan(LIMIT)
                        .isEqualTo(
                                holders.stream().mapToLong(call -> call.bytes).sum());
            }
            while (!holders.isEmpty()) {
                holders.getFirst().end();
            }
            assertThat(all).as("seed %d", seed).allMatch(call -> call.scope.hasEnded());
            assertThat(ledger.used() + ledger.waits().waiting()).isZero();
            assertThat(ledger.largestHolder().client()).isEmpty();
        }
    }
}
