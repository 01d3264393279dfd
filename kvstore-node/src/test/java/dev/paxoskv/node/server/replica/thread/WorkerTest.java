package dev.paxoskv.node.server.replica.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WorkerTest {

    /** Otherwise the stop of a node would wait for one idle thread after the other. */
    @Test
    void stopEndsWaitOfIdleTask() throws InterruptedException {
        IdleTask task = new IdleTask();
        Worker worker = new Worker("idle", task, failure -> {});
        worker.start();
        task.started.await();
        worker.stop();
        assertThat(worker.join(Duration.ofMinutes(1))).isTrue();
    }

    /** Waits for an item that never arrives. */
    private static final class IdleTask implements Worker.Task {
        private final Mailbox<String> mailbox = new Mailbox<>(1);
        private final CountDownLatch started = new CountDownLatch(1);

        @Override
        public void runOnce(long waitNanos) {
            started.countDown();
            assertThat(mailbox.take(TimeUnit.HOURS.toNanos(1))).isEmpty();
        }

        @Override
        public void wake() {
            mailbox.wake();
        }
    }
}
