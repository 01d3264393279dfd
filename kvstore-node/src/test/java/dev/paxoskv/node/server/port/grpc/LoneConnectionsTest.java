package dev.paxoskv.node.server.port.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoneConnectionsTest {
    private static final long MEMORY = LoneConnections.MEMORY.toNanos();

    private final LoneConnections lone = new LoneConnections();

    private void stayOften(Object connection, long now) {
        for (int i = 0; i < LoneConnections.STAYS; i++) {
            assertThat(lone.contains(connection, now)).isFalse();
            lone.stayed(connection, now);
        }
    }

    @Test
    void severalStaysCountForTheirConnectionForAWhile() {
        stayOften("a", 0);

        assertThat(lone.contains("b", 0)).isFalse();
        assertThat(lone.contains("a", MEMORY)).isTrue();
        assertThat(lone.contains("a", MEMORY + 1)).isFalse();
    }

    @Test
    void rareStaysDoNotAddUp() {
        for (int i = 0; i < 10; i++) {
            lone.stayed("a", i * (MEMORY + 1));
            assertThat(lone.contains("a", i * (MEMORY + 1))).isFalse();
        }
    }

    @Test
    void theOldestConnectionGivesWay() {
        for (int connection = 0; connection <= LoneConnections.MOST_CONNECTIONS; connection++) {
            stayOften(connection, 0);
        }

        assertThat(lone.contains(0, 0)).isFalse();
        assertThat(lone.contains(1, 0)).isTrue();
    }
}
