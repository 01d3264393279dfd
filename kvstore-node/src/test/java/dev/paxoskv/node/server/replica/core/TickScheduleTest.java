package dev.paxoskv.node.server.replica.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TickScheduleTest {
    private final TickSchedule ticks = new TickSchedule(20, 0);
    private long dropped;

    private int takeAll(long now) {
        dropped += ticks.dropMissed(now, 3);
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
    void aFrozenProcessGetsOnlyAFewTicks() {
        ticks.quiet(4);
        assertThat(takeAll(10_000)).isEqualTo(5);
        assertThat(takeAll(20_000)).isEqualTo(3);
        assertThat(dropped).isEqualTo(1_001 - 5 - 3);
        assertThat(ticks.due()).isEqualTo(20_020);
    }
}
