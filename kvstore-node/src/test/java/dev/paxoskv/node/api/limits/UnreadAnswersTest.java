package dev.paxoskv.node.api.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.scope.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UnreadAnswersTest {

    /** The end of a connection needs locks that other threads hold while they release answers. */
    @Test
    void closesConnectionsWithoutItsLock() {
        AtomicLong clock = new AtomicLong();
        UnreadAnswers answers = new UnreadAnswers(10, clock::get);
        List<Boolean> locked = new ArrayList<>();
        assertThat(answers.add(new Scope(), 10, () -> locked.add(Thread.holdsLock(answers))))
                .isNotNull();
        clock.set(Duration.ofSeconds(11).toNanos());
        assertThat(answers.add(new Scope(), 10, () -> {})).isNotNull();
        assertThat(locked).containsExactly(false);
        assertThat(answers.bytes()).isEqualTo(10);
    }

    @Test
    void anAnswerForAnEndedCallCountsNothing() {
        UnreadAnswers answers = new UnreadAnswers(10, () -> 0);
        Scope call = new Scope();
        assertThat(answers.add(call, 4, () -> {})).isNotNull();
        call.end();
        assertThat(answers.add(call, 4, () -> {})).isNull();
        assertThat(answers.bytes()).isZero();
    }

    @Test
    void aFloodLeavesRoomForTheAnswersOfAnotherConnection() {
        UnreadAnswers answers = new UnreadAnswers(8_000_000, () -> 0);
        Scope flood = new Scope();
        for (int i = 0; i < 1000; i++) {
            var _ = answers.add(flood.child(), 10_000, () -> {});
        }

        assertThat(answers.bytes()).isEqualTo(7_000_000);
        assertThat(answers.add(new Scope().child(), 50_000, () -> {})).isNotNull();
    }
}
