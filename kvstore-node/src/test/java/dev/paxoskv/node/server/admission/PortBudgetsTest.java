package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.scope.Budget;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.replica.request.Limit;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PortBudgetsTest {
    private final AtomicLong limit = new AtomicLong(800);
    private final Budget ofNode = new Budget(limit::get);
    private final AtomicLong clock = new AtomicLong();
    private final Scope calls = new Scope();

    @Test
    void portsShareTheMemoryForStreamsAndWatchesLeaveRoomForKeepalives() {
        PortBudgets first = port();
        assertThat(fillConnection(first, CallKind.WATCH)).isEqualTo(600);
        assertThat(fillConnection(port(), CallKind.WATCH)).isEqualTo(150);

        limit.set(400);
        assertThat(fillConnection(first, CallKind.WATCH)).isZero();
        assertThat(fillConnection(first, CallKind.WAITING)).isEqualTo(75);
        assertThat(fillConnection(first, CallKind.SHORT)).isEqualTo(800);
        calls.end();
        assertThat(ofNode.used()).isZero();
    }

    @Test
    void aConnectionAboveTheLimitIsClosedAndDoesNotCount() {
        Gate port =
                new Gate(new PortBudgets(1, 1600, 12_000, MemoryLimits.ofPort(), ofNode, clock::get), new Rejections());
        EmbeddedChannel first = new EmbeddedChannel();
        EmbeddedChannel second = new EmbeddedChannel();
        assertThat(port.accept(first)).isTrue();
        assertThat(port.accept(second)).isFalse();
        assertThat(second.isOpen()).isFalse();

        assertThat(port.rejections().total(Limit.CONNECTIONS)).isOne();
        first.finish();
        assertThat(port.accept(new EmbeddedChannel())).isTrue();
    }

    @Test
    void watchesOverHttp1LeaveConnectionsForOtherCalls() {
        PortBudgets port = new PortBudgets(100, 1600, 12_000, MemoryLimits.ofPort(), ofNode, clock::get);

        assertThat(IntStream.range(0, 100)
                        .filter(_ -> port.admit(ClientConnection.of(new EmbeddedChannel()), calls, CallKind.WATCH)))
                .hasSize(95);
    }

    @Test
    void theConnectionThatIsDrainedMayTakeMostOfTheCalls() {
        PortBudgets port = port();
        assertThat(port.drains(calls)).isTrue();

        assertThat(fillConnection(port, CallKind.SHORT)).isEqualTo(1600 * 8 / 9);
    }

    @Test
    void aNearlyFullPortDrainsOneConnectionEachSecond() {
        PortBudgets port = port();
        fillConnection(port, CallKind.SHORT);
        Scope first = new Scope();
        assertThat(port.drains(first)).as("half of the calls are left").isTrue();
        fillConnection(port, CallKind.SHORT);
        first.end();

        assertThat(port.drains(calls)).isFalse();
        clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(1001));
        assertThat(port.drains(calls)).isTrue();
    }

    private PortBudgets port() {
        return new PortBudgets(10_000, 1600, 12_000, MemoryLimits.ofPort(), ofNode, clock::get);
    }

    private int fillConnection(PortBudgets port, CallKind kind) {
        ClientConnection connection = ClientConnection.of(new EmbeddedChannel());
        int admitted = 0;
        while (port.admit(connection, calls.child(), kind)) {
            admitted++;
        }
        return admitted;
    }
}
