package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.scope.Budget;
import dev.paxoskv.node.platform.scope.Scope;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which gRPC clients a crowded port spares, and when it stops slowing down the others. */
class StreamLimitsTest {
    private static final int CALLS = 3000;
    private static final int FEW_STREAMS = 32;
    private static final String[] GRPC = {"content-type", "application/grpc"};

    private final MemoryLimits memory = new MemoryLimits(() -> 4 << 20, MemoryLimits.ARRIVAL, new UnreadAnswers());
    private final PortBudgets port = new PortBudgets(100, CALLS, 100, memory, new Budget(100), () -> 0);
    private final Scope others = new Scope();
    private final Http2Link link = new Http2Link(port, true);

    @BeforeEach
    void crowdThePort() {
        ClientConnection other = ClientConnection.of(new EmbeddedChannel());
        assertThat(IntStream.rangeClosed(0, CALLS / 3)).allMatch(_ -> port.admit(other, others, CallKind.SHORT));
    }

    private static void call(Http2Link from, int calls) {
        IntStream.range(0, calls).forEach(_ -> from.body(from.head(GRPC), 100, true));
        from.roundTrip();
    }

    /** Leaves 100 calls open. */
    private void confirmFewStreams() {
        call(link, 100);
        link.roundTrip();
        assertThat(link.streams()).isEqualTo(FEW_STREAMS);
    }

    private void letAnotherConnectionDrain() {
        assertThat(port.drains(others)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"7, 1024, 33", "8, 32, 32"})
    void aConnectionWithFewOpenCallsIsNotSlowedDown(int open, int streams, int begun) {
        letAnotherConnectionDrain();
        call(link, ReadTurns.CALLS_IN_TURN - 1);
        link.answer(ReadTurns.CALLS_IN_TURN - open);
        call(link, 1); // the last of its turn
        call(link, 1);

        assertThat(link.streams()).isEqualTo(streams);
        assertThat(link.begun).hasSize(begun);
    }

    @Test
    void onlyAClientThatHasConfirmedItsLimitIsReadWhileAnotherDrains() {
        confirmFewStreams();
        letAnotherConnectionDrain();
        link.answer(80);
        for (int calls = 101; calls < 200; calls++) {
            call(link, 1);
            assertThat(link.begun).hasSize(calls);
            link.answer(1);
        }

        Http2Link unconfirmed = new Http2Link(port, true);
        call(unconfirmed, 100);
        assertThat(unconfirmed.begun).hasSizeLessThan(70);
    }

    @Test
    void aConnectionThatCannotDrainGetsOneTurnAfterTenSeconds() {
        letAnotherConnectionDrain();
        call(link, 300);
        int firstTurn = link.begun.size();
        link.pass(9990);
        assertThat(link.begun).hasSize(firstTurn);

        link.pass(10);
        assertThat(link.begun).hasSizeBetween(firstTurn + ReadTurns.CALLS_IN_TURN, firstTurn + 70);
    }

    /** grpc-go does not count the streams that it has abandoned after an early answer. */
    @Test
    void onlyStreamsAboveTheUsualLimitAreRefused() {
        confirmFewStreams();
        others.end();
        link.ignoreStreamLimit();
        IntStream.range(100, Http2Link.USUAL_STREAMS).forEach(_ -> link.head(GRPC));
        link.roundTrip();
        assertThat(link.begun.size()).isEqualTo(Http2Link.USUAL_STREAMS);

        int excess = link.head(GRPC);
        link.roundTrip();
        assertThat(link.reset).containsExactly(excess);
    }

    @Test
    void streamsAndWindowsReturnAfterAWholeSecondWithoutAShortage() {
        link.widen(1 << 20);
        Ledgers.occupy(memory.requests(), others);
        link.body(link.head(GRPC), 100_000, true);
        confirmFewStreams();
        link.pass(3000);
        others.end();
        link.pass(1000);
        link.roundTrip();
        assertThat(link.streams()).isEqualTo(FEW_STREAMS);
        assertThat(link.firstWindow()).isEqualTo(Http2Intake.SMALL);

        link.pass(1000);
        link.toClient();
        assertThat(link.streams()).isEqualTo(Http2Link.USUAL_STREAMS);
        assertThat(link.firstWindow()).isEqualTo(Http2Intake.FIRST_WINDOW);
    }
}
