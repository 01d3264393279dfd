package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.scope.Scope;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Needs a real event loop, because an embedded one runs all timers that are due before its next task. */
class DecodeTurnsTest {
    private final EventLoop loop = new DefaultEventLoop();

    @AfterEach
    void stop() {
        var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    @Test
    void otherTasksRunAfterEveryFourBodies() throws InterruptedException {
        AtomicInteger decoded = new AtomicInteger();
        BlockingQueue<Integer> decodedBeforeOtherTasks = new LinkedBlockingQueue<>();
        Runnable decode = () -> {
            decoded.incrementAndGet();
            loop.execute(() -> decodedBeforeOtherTasks.add(decoded.get()));
        };
        loop.execute(() -> IntStream.range(0, 10).forEach(_ -> DecodeTurns.take(loop, new Scope(), decode)));

        for (int bodies : new int[] {4, 4, 4, 4, 8, 8, 8, 8, 10, 10}) {
            assertThat(decodedBeforeOtherTasks.poll(1, TimeUnit.MINUTES)).isEqualTo(bodies);
        }
    }
}
