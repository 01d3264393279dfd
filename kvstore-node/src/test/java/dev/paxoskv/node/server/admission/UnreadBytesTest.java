package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UnreadBytesTest {
    private static final int LIMIT = 1 << 20;
    private static final int ANSWER_BYTES = 300;

    private final AtomicLong clock = new AtomicLong();
    private final UnreadAnswers answers = new UnreadAnswers(() -> LIMIT, clock::get);
    private final EmbeddedChannel connection = new EmbeddedChannel();

    private void answer() {
        var _ = connection.write(Unpooled.wrappedBuffer(new byte[ANSWER_BYTES])); // no flush: the client does not read
    }

    @Test
    void countsSmallAnswersOfAClientThatDoesNotRead() {
        UnreadBytes.count(connection, new MemoryLimits(() -> LIMIT, MemoryLimits.ARRIVAL, answers));
        answer();
        assertThat(answers.ledger().used()).isZero();
        for (int i = 0; i < LIMIT / ANSWER_BYTES && answers.ledger().used() <= LIMIT / 2; i++) {
            answer();
        }
        assertThat(answers.ledger().used()).isGreaterThanOrEqualTo(LIMIT / 2);
        clock.addAndGet(TimeUnit.SECONDS.toNanos(11));
        answers.closeStalled();
        assertThat(connection.isOpen()).isFalse();
        connection.runPendingTasks();
        ClientConnection.of(connection).close();
        assertThat(answers.ledger().used()).as("after a second close").isZero();
    }
}
