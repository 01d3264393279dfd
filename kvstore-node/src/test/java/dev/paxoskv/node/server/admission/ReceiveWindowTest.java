package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReceiveWindowTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long FAR = 150 * MILLISECOND;
    private static final int PLENTY = 100 << 20;

    private final ReceiveWindow window = new ReceiveWindow(0);

    @Test
    void growsOnlyWithDistanceAndFreeMemory() {
        assertThat(window.received(4 << 20, 0)).isTrue();
        assertThat(window.bytes(FAR, 1 << 20, PLENTY)).isEqualTo(ReceiveWindow.LARGEST);
        assertThat(window.bytes(FAR, 1 << 20, 4 << 20)).isEqualTo(2 << 20);
        assertThat(window.bytes(FAR, 1 << 20, 0)).isZero();
        assertThat(window.bytes(MILLISECOND / 2, 0, PLENTY)).isBetween(200_000, 300_000);
        assertThat(window.bytes(MILLISECOND / 2, 1 << 20, PLENTY)).isEqualTo(1 << 20);
    }

    @Test
    void holdsOneSecondOfASlowLinkAndOutlastsAPause() {
        for (long tick = 0; tick < 100; tick++) {
            var _ = window.received(10_000, tick * 50 * MILLISECOND);
        }
        for (long second = 10; second < 20; second++) {
            assertThat(window.received(20, second * 1000 * MILLISECOND)).isFalse();
            assertThat(window.bytes(FAR, 1 << 20, PLENTY)).isEqualTo(200_000);
        }
    }
}
