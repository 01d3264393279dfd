package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.scope.Scope;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnreadAnswersTest {
    private static final int MB = 1_000_000;

    private final AtomicLong clock = new AtomicLong();
    private final UnreadAnswers answers = new UnreadAnswers(() -> 4 * MB, clock::get);
    private final MemoryLimits memory = new MemoryLimits(() -> MB, MemoryLimits.ARRIVAL, answers);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ClientConnection reader = ClientConnection.of(channel);

    @Test
    void aClientThatDoesNotReadStaysUntilSomebodyWaits() {
        assertThat(call(reader).countUnread(reader.scope(), 2 * MB)).isNotNull();
        pass(11);
        assertThat(channel.isOpen()).isTrue();
        letAnotherWait();
        pass(0);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aSlowClientHasTwoMinutesForAnAnswer() {
        assertThat(call(reader).countUnread(reader.scope(), 2 * MB)).isNotNull();
        letAnotherWait();
        for (int i = 0; i < 24; i++) {
            assertThat(channel.isOpen()).isTrue();
            reader.sent(20_000);
            pass(5);
        }
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void onlyAsManyStreamsEndAsTheWaitingOnesNeed() {
        AtomicLong aborted = new AtomicLong();
        for (int i = 0; i < 3; i++) {
            CallMemory stream = call(reader);
            stream.abortWith(aborted::incrementAndGet);
            assertThat(stream.countUnread(reader.scope(), MB)).isNotNull();
        }
        assertThat(call(reader).reserveAnswer(MB, () -> {})).isFalse();
        pass(11);
        channel.runPendingTasks();
        assertThat(aborted).hasValue(1);
    }

    @Test
    void theLargestStalledAnswersEndFirst() {
        List<Integer> aborted = new ArrayList<>();
        IntStream.rangeClosed(1, 20).map(i -> i * 10_000).forEach(bytes -> {
            CallMemory stream = call(reader);
            stream.abortWith(() -> aborted.add(bytes));
            assertThat(stream.reserveAnswer(bytes, () -> {})).isTrue();
            assertThat(stream.countUnread(reader.scope(), bytes)).isNotNull();
        });
        Ledgers.occupy(answers.ledger(), new Scope());
        assertThat(call(reader).reserveAnswer(800_000, () -> {})).isFalse();
        pass(11);
        channel.runPendingTasks();
        assertThat(aborted).containsExactly(200_000, 190_000, 180_000, 170_000, 160_000);
    }

    @Test
    void onlyALargeAnswerWaitsForMemory() {
        Ledgers.occupy(answers.ledger(), new Scope());
        assertThat(call(reader).reserveAnswer(4096, () -> {})).isTrue();
        assertThat(call(reader).reserveAnswer(4097, () -> {})).isFalse();
    }

    @Test
    void aClientThatOnlyWaitsForItselfKeepsItsConnection() {
        assertThat(call(reader).countUnread(reader.scope(), 2 * MB)).isNotNull();
        assertThat(call(reader).reserveAnswer(2 * MB, () -> {})).isFalse();
        pass(11);
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void anAnswerWithoutRoomOrForAnEndedCallCountsNothing() {
        Scope owner = new Scope();
        assertThat(call(reader).countUnread(owner, 20 * MB)).isNotNull();
        assertThat(call(reader).countUnread(owner, 2 * MB)).isNull();
        owner.end();
        assertThat(call(reader).countUnread(owner, MB)).isNull();
        assertThat(answers.ledger().used()).isZero();
    }

    @Test
    void theAnswerOfAnExecutedWriteOverdrawsTheMemoryIfItsEstimateWasTooLow() {
        CallMemory write = call(reader);
        assertThat(write.reserveAnswer(10_000, () -> {})).isTrue();
        Ledgers.exhaust(answers.ledger(), new Scope());
        assertThat(write.countUnread(reader.scope(), MB)).isNull();

        write.correctAnswer(MB);
        assertThat(write.countUnread(reader.scope(), MB)).isNotNull();
    }

    private CallMemory call(ClientConnection of) {
        return of.beginCall(ClientConnection.NO_STREAM, of.scope(), memory);
    }

    private void letAnotherWait() {
        assertThat(call(ClientConnection.of(new EmbeddedChannel())).reserveAnswer(2 * MB, () -> {}))
                .isFalse();
    }

    private void pass(int seconds) {
        clock.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        answers.closeStalled();
    }
}
