package dev.paxoskv.node.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.scope.Scope;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.local.LocalChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UnreadAnswersTest {
    private static final int MB = 1_000_000;

    private final AtomicLong clock = new AtomicLong();
    private final UnreadAnswers answers = new UnreadAnswers(9 * MB, clock::get);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ClientConnection reader = ClientConnection.of(channel);

    @Test
    void aClientThatDoesNotReadStaysUntilSomebodyWaits() {
        assertThat(answers.add(reader, reader.scope(), 2 * MB)).isNotNull();
        pass(11);
        assertThat(channel.isOpen()).isTrue();
        letAnotherWait();
        pass(0);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aSlowClientHasTwoMinutesForAnAnswer() {
        assertThat(answers.add(reader, reader.scope(), 2 * MB)).isNotNull();
        letAnotherWait();
        for (int i = 0; i < 24; i++) {
            assertThat(channel.isOpen()).isTrue();
            reader.sent(20_000);
            pass(5);
        }
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void theBytesOfAnAnswerAreFreeBeforeItsRoom() {
        EventLoop instant = new DefaultEventLoop() {
            @Override
            public void execute(Runnable task) {
                task.run();
            }
        };
        ClientConnection waiter = ClientConnection.of(new LocalChannel() {
            @Override
            public EventLoop eventLoop() {
                return instant;
            }
        });
        AtomicLong seen = new AtomicLong(-1);
        Runnable granted = () -> seen.set(answers.bytes());
        assertThat(answers.add(reader, reader.scope(), 9 * MB)).isNotNull();
        assertThat(answers.room().reserve(waiter, new Scope(), MB, granted)).isFalse();
        reader.scope().end();
        assertThat(seen).hasValue(0);
    }

    @Test
    void anAnswerAboveTheLimitOrForAnEndedCallCountsNothing() {
        Scope call = new Scope();
        assertThat(answers.add(reader, call, 20 * MB)).isNotNull();
        assertThat(answers.add(reader, call, MB)).isNull();
        call.end();
        assertThat(answers.add(reader, call, MB)).isNull();
        assertThat(answers.bytes() + answers.room().used()).isZero();
    }

    private void letAnotherWait() {
        assertThat(answers.room().reserve(ClientConnection.of(new EmbeddedChannel()), new Scope(), 2 * MB, () -> {}))
                .isFalse();
    }

    private void pass(int seconds) {
        clock.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        answers.closeStalled();
    }
}
