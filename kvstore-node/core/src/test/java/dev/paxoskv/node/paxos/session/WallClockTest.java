package dev.paxoskv.node.paxos.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.Stamp;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WallClockTest {

    private static final long START = 1_800_000_000_000L;
    private static final long HOUR = 3_600_000;

    private long elapsed;
    private long error;
    private long pause;
    private final WallClock clock = new WallClock(
            () -> {
                elapsed += pause;
                return START + elapsed + error;
            },
            () -> TimeUnit.MILLISECONDS.toNanos(elapsed));

    @Test
    void timeThatPassesAndSmallStepsAreNoJumps() {
        elapsed = HOUR;
        error = -900;
        assertThat(clock.read()).isEqualTo(new Stamp(START + HOUR - 900, 0));
    }

    @Test
    void aPauseDuringAReadingIsNoJump() {
        pause = 5_000;
        clock.read();
        pause = 0;
        assertThat(clock.read().jumpMillis()).isZero();
    }

    @Test
    void aJumpForwardEndsAtTheNewTime() {
        error = HOUR;
        clock.read();
        elapsed = 7;
        assertThat(clock.read()).isEqualTo(new Stamp(START + HOUR + 7, START + HOUR));
    }

    @Test
    void aJumpBackEndsAtTheOldTime() {
        error = -HOUR;
        assertThat(clock.read()).isEqualTo(new Stamp(START - HOUR, START));
    }

    @Test
    void aJumpThatIsUndoneEndsThen() {
        error = HOUR;
        clock.read();
        elapsed = 7;
        error = 0;
        assertThat(clock.read()).isEqualTo(new Stamp(START + 7, START + 7));
    }
}
