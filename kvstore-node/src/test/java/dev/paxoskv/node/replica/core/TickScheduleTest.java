package dev.paxoskv.node.replica.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TickScheduleTest {
    private final TickSchedule ticks = new TickSchedule(20, 0);

    private int takeAll(long now) {
        int taken = 0;
        while (ticks.takeQuiet(now) || ticks.take(now)) {
            taken++;
        }
        return taken;
    }

    @Test
    void quietTicksNeedNoWakeUpAndAreMadeUpFor() {
        ticks.quiet(4);
        assertThat(ticks.due()).isEqualTo(80);
        assertThat(takeAll(30)).isEqualTo(2);
        assertThat(ticks.due()).isEqualTo(80);
        assertThat(takeAll(80)).isEqualTo(3);
        assertThat(ticks.due()).isEqualTo(100);
    }

    @Test
    void aFrozenProcessGetsOnlyOneTickThatIsNotQuiet() {
        ticks.quiet(4);
        assertThat(takeAll(10_000)).isEqualTo(5);
        assertThat(takeAll(20_000)).isEqualTo(1);
        assertThat(ticks.due()).isEqualTo(20_020);
    }
}
