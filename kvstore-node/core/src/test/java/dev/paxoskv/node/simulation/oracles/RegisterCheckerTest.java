package dev.paxoskv.node.simulation.oracles;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.History;
import dev.paxoskv.node.simulation.clients.Operations.CompareAndSet;
import dev.paxoskv.node.simulation.clients.Operations.Delete;
import dev.paxoskv.node.simulation.clients.Operations.Put;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks {@link RegisterChecker} with valid and invalid histories of one key. */
class RegisterCheckerTest {
    private static final int RANDOM_HISTORIES = 10_000;

    private final History history = new History();
    private long numbers;

    private Call put(String value) {
        return history.write(++numbers, new Put("k", value));
    }

    private Call swap(@Nullable String expected, String value) {
        return history.write(++numbers, new CompareAndSet("k", expected, value));
    }

    private Call read() {
        return history.read(++numbers, false, "k");
    }

    private void done(Call call) {
        history.answered(call, 0, true, null);
    }

    private void failed(Call call) {
        history.answered(call, 0, false, null);
    }

    private void saw(@Nullable String value) {
        saw(read(), value);
    }

    private void saw(Call read, @Nullable String value) {
        history.answered(read, 0, true, value);
    }

    private void assertValid() {
        assertThat(RegisterChecker.check(history.calls())).isEqualTo(RegisterChecker.Verdict.YES);
    }

    private void assertInvalid() {
        assertThat(RegisterChecker.check(history.calls())).isEqualTo(RegisterChecker.Verdict.NO);
    }

    @Test
    void acceptsAnyOrderOfConcurrentWrites() {
        Call a = put("a");
        Call b = put("b");
        saw("b");
        saw("a");
        done(a);
        done(b);
        saw("a");
        assertValid();
    }

    @Test
    void acceptsUnknownWriteThatTakesEffectLate() {
        put("a");
        done(put("b"));
        saw("b");
        saw("a");
        assertValid();
    }

    @Test
    void acceptsUnknownWriteThatNeverTakesEffect() {
        put("a");
        swap("a", "b");
        saw(null);
        assertValid();
    }

    @Test
    void rejectsUnknownWriteThatTakesEffectTwice() {
        put("a");
        saw("a");
        done(put("b"));
        saw("b");
        saw("a");
        assertInvalid();
    }

    @Test
    void rejectsLostWrite() {
        done(put("a"));
        saw(null);
        assertInvalid();
    }

    @Test
    void rejectsStaleRead() {
        done(put("a"));
        done(put("b"));
        saw("a");
        assertInvalid();
    }

    @Test
    void rejectsReadOfOldValueAfterNewValue() {
        done(put("a"));
        Call b = put("b");
        saw("b");
        saw("a");
        done(b);
        assertInvalid();
    }

    @Test
    void rejectsReadBeforeItsWriteStarts() {
        Call read = read();
        saw(read, "a");
        done(put("a"));
        assertInvalid();
    }

    @Test
    void rejectsFailedWriteThatTookEffect() {
        Call a = put("a");
        history.nothing(a);
        saw("a");
        assertInvalid();
    }

    @Test
    void rejectsDeletedValueThatReturns() {
        done(put("a"));
        done(history.write(++numbers, new Delete("k")));
        saw("a");
        assertInvalid();
    }

    @Test
    void rejectsTwoSwapsOfTheSameValue() {
        done(put("a"));
        Call b = swap("a", "b");
        Call c = swap("a", "c");
        done(b);
        done(c);
        assertInvalid();
    }

    @Test
    void rejectsFailedSwapWhoseConditionHeld() {
        done(put("a"));
        failed(swap("a", "b"));
        assertInvalid();
    }

    @Test
    void rejectsUnknownSwapWhoseConditionDidNotHold() {
        done(put("a"));
        swap("b", "c");
        saw("c");
        assertInvalid();
    }

    @Test
    void acceptsUnknownWriteThatOnlyAFailedSwapShows() {
        done(put("a"));
        put("b");
        failed(swap("a", "c"));
        assertValid();
    }

    @Test
    void rejectsLostWriteAfterManyUnknownWrites() {
        for (int i = 0; i < 40; i++) {
            put("unknown " + i);
            history.write(++numbers, new Delete("k"));
        }
        for (int i = 0; i < 20; i++) {
            done(put("known " + i));
            failed(swap("known " + i, "never"));
            saw(null);
        }
        done(put("a"));
        saw("known 0");
        assertInvalid();
    }

    @Test
    void agreesWithASearchOfAllOrders() {
        int valid = 0;
        for (int seed = 0; seed < RANDOM_HISTORIES; seed++) {
            List<Call> calls = randomCalls(new Random(seed));
            boolean expected = hasOrder(calls, null);
            assertThat(RegisterChecker.check(calls))
                    .as("seed %d: %s", seed, calls)
                    .isEqualTo(expected ? RegisterChecker.Verdict.YES : RegisterChecker.Verdict.NO);
            valid += expected ? 1 : 0;
        }
        assertThat(valid).as("valid histories").isBetween(RANDOM_HISTORIES / 10, RANDOM_HISTORIES * 9 / 10);
    }

    /** Concurrent calls with random answers. A third of the writes gets no answer. */
    private static List<Call> randomCalls(Random random) {
        History history = new History();
        List<Call> waiting = new ArrayList<>();
        for (int number = 0; number < 8; number++) {
            Call call = switch (random.nextInt(4)) {
                case 0 -> history.read(number, false, "k");
                case 1 -> history.write(number, new Put("k", "v" + random.nextInt(6)));
                case 2 -> history.write(number, new Delete("k"));
                default -> history.write(number, new CompareAndSet("k", someValue(random), "v" + random.nextInt(6)));
            };
            if (call.kind == Call.Kind.READ || random.nextInt(3) > 0) {
                waiting.add(call);
            }
            while (!waiting.isEmpty() && (number == 7 || random.nextBoolean())) {
                Call answered = waiting.remove(random.nextInt(waiting.size()));
                boolean succeeded = !(answered.write instanceof CompareAndSet) || random.nextBoolean();
                history.answered(answered, 0, succeeded, someValue(random));
            }
        }
        return history.calls();
    }

    private static @Nullable String someValue(Random random) {
        return random.nextBoolean() ? null : "v" + random.nextInt(3);
    }

    /** The definition of linearizability, without any shortcut. */
    private static boolean hasOrder(List<Call> remaining, @Nullable String value) {
        return remaining.stream().allMatch(call -> call.end == Call.End.OPEN)
                || remaining.stream().anyMatch(first -> hasOrderFrom(first, remaining, value));
    }

    private static boolean hasOrderFrom(Call first, List<Call> remaining, @Nullable String value) {
        List<Call> rest = new ArrayList<>(remaining);
        rest.remove(first);
        if (rest.stream().anyMatch(call -> call.ended < first.started)) {
            return false;
        }
        if (first.write == null) {
            return Objects.equals(first.seen, value) && hasOrder(rest, value);
        }
        boolean applies = !(first.write instanceof CompareAndSet swap) || Objects.equals(swap.expected(), value);
        return (first.end == Call.End.OPEN || first.succeeded == applies)
                && hasOrder(rest, applies ? first.write.value() : value);
    }
}
