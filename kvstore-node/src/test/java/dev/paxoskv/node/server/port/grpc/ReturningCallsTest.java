package dev.paxoskv.node.server.port.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.port.grpc.ReturningCalls.Call;
import org.junit.jupiter.api.Test;

class ReturningCallsTest {
    private static final Call GET = new Call("connection", "get", 1);
    private static final long DEADLINE = 5_000_000_000L;
    private static final long JITTER = ReturningCalls.JITTER.toNanos();

    private final ReturningCalls calls = new ReturningCalls();

    @Test
    void onlyTheSameCallReturnsAndOnlyOnce() {
        calls.sentBack(GET, DEADLINE, 3, 0);

        assertThat(calls.arrived(new Call("other connection", "get", 1), DEADLINE, 0))
                .isZero();
        assertThat(calls.arrived(new Call("connection", "put", 1), DEADLINE, 0)).isZero();
        assertThat(calls.arrived(new Call("connection", "get", 2), DEADLINE, 0)).isZero();
        assertThat(calls.arrived(GET, DEADLINE + JITTER + 1, 0)).isZero();
        assertThat(calls.arrived(GET, DEADLINE - JITTER - 1, 0)).isZero();
        assertThat(calls.arrived(GET, DEADLINE + JITTER, 0)).isEqualTo(3);
        assertThat(calls.arrived(GET, DEADLINE, 0)).isZero();
    }

    /** Many streams of a connection end together, and a part of them returns again and again by chance. */
    @Test
    void equalCallsCountAsTheOldest() {
        calls.sentBack(GET, ReturningCalls.NO_DEADLINE, 1, 0);
        calls.sentBack(GET, ReturningCalls.NO_DEADLINE, 2, 0);

        assertThat(calls.arrived(GET, ReturningCalls.NO_DEADLINE, 0)).isOne();
    }

    @Test
    void memoryIsLimitedInTimeAndSize() {
        long memory = ReturningCalls.MEMORY.toNanos();
        calls.sentBack(GET, DEADLINE, 1, 0);
        calls.sentBack(GET, DEADLINE, 2, 0);
        assertThat(calls.arrived(GET, DEADLINE, memory)).isOne();
        assertThat(calls.arrived(GET, DEADLINE, memory + 1)).isZero();

        for (int hash = 0; hash <= ReturningCalls.MOST_CALLS; hash++) {
            calls.sentBack(new Call("connection", "get", hash), DEADLINE, 1, 0);
        }
        assertThat(calls.arrived(new Call("connection", "get", 0), DEADLINE, 0)).isZero();
        assertThat(calls.arrived(new Call("connection", "get", 1), DEADLINE, 0)).isOne();
    }
}
