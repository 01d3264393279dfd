package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.scope.Budget;
import dev.paxoskv.node.platform.scope.Scope;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The flow control and the time slices of an HTTP/2 connection. {@code BurstsIT} has the bursts that need them. */
class Http2IntakeTest {
    private static final int MEMORY = 4 << 20;
    private static final int CALLS = 3000;
    private static final String TYPE = "content-type";
    private static final String LENGTH = "content-length";
    private static final String GRPC = "application/grpc";

    private final MemoryLimits memory =
            new MemoryLimits(() -> MEMORY, Duration.ofMinutes(1), new UnreadAnswers(() -> MEMORY, () -> 0));
    private final Ledger requests = memory.requests();
    private final PortBudgets port = new PortBudgets(100, CALLS, 100, memory, new Budget(100), () -> 0);
    private final Scope others = new Scope();
    private final Http2Link link = new Http2Link(port, true);

    private static void send(Http2Link from, int calls, int bytes, String... headers) {
        IntStream.range(0, calls).forEach(_ -> from.body(from.head(headers), bytes, true));
        from.toServer();
    }

    private void openCallsOfOthers(int calls) {
        ClientConnection other = ClientConnection.of(new EmbeddedChannel());
        assertThat(IntStream.range(0, calls)).allMatch(_ -> port.admit(other, others, CallKind.SHORT));
    }

    @ParameterizedTest
    @CsvSource({"identity, 32, 70", "gzip, 1, 20"})
    void aBusyConnectionYieldsTheEventLoop(String encoding, int least, int most) {
        send(link, 500, 100, TYPE, GRPC, "grpc-encoding", encoding);

        assertThat(link.completeBeforeOtherTasks.getFirst()).isBetween(least, most);
        assertThat(link.complete).hasSize(500);
    }

    @Test
    void bodiesThatFollowAllHeadsYieldTheEventLoopToo() {
        link.widen(MEMORY);
        int[] streams = IntStream.range(0, 500).map(_ -> link.head(TYPE, GRPC)).toArray();
        link.toServer();
        IntStream.of(streams).forEach(stream -> link.body(stream, 2000, true));
        link.toServer();

        assertThat(link.completeBeforeOtherTasks.getFirst()).isLessThan(70);
        assertThat(link.complete).hasSize(500);
    }

    /** Clients of other protocols may fail the calls above the limit. */
    @ParameterizedTest
    @CsvSource({"1000, application/grpc, 32", "800, application/grpc, 1024", "1000, text/plain, 1024"})
    void aCrowdedPortAllowsABusyGrpcClientFewStreams(int callsOfOthers, String type, int streams) {
        openCallsOfOthers(callsOfOthers);
        send(link, 100, 100, TYPE, type);
        link.toClient();

        assertThat(link.streams()).isEqualTo(streams);
    }

    @Test
    void aCrowdedPortReadsBusyConnectionsOneAfterTheOtherEvenIfTheyHaveUnreadAnswers() {
        openCallsOfOthers(CALLS / 3);
        Http2Link second = new Http2Link(port, true);
        memory.answers().ledger().claim(second.connection, others).occupy(10_000);
        send(link, 300, 100, TYPE, GRPC);
        send(second, 300, 100, TYPE, GRPC);
        second.pass(500);
        assertThat(link.begun).hasSize(300);
        assertThat(second.begun).hasSizeLessThan(70);

        link.toClient();
        link.toServer(); // the first client confirms its limit
        second.pass(10);
        assertThat(second.begun).hasSize(300);
    }

    @ParameterizedTest
    @CsvSource({"4000000, 1024", "3000000, 65535"})
    void aClientWhoseQueuedRequestsFillTheMemoryGetsSmallFirstWindows(int queued, int window) {
        requests.claim(link.connection, others).occupy(queued / 2);
        requests.claim(link.connection, others).occupy(queued / 2);
        send(link, 100, 100, TYPE, GRPC);
        link.toClient();

        assertThat(link.firstWindow()).isEqualTo(window);
    }

    @ParameterizedTest
    @CsvSource({"10, 0, false", "60, 0, true", "60, 10000, false"})
    void firstWindowsStayInTheSocketWhenTheSparePoolFillsUnlessAnswersAreUnread(int calls, int unread, boolean stay) {
        link.widen(2 * MEMORY);
        Ledgers.occupy(requests, others);
        memory.answers().ledger().claim(link.connection, others).occupy(unread);
        send(link, calls, 100_000, TYPE, GRPC);

        assertThat(link.begun.size() < calls).isEqualTo(stay);
        others.end();
        for (int i = 0; i < 20; i++) {
            link.pass(10);
            link.roundTrip();
        }
        assertThat(link.complete).hasSize(calls);
    }

    @Test
    void aRequestWithAReservationNeedsFewRoundTrips() {
        link.widen(MEMORY);
        send(link, 1, 1_000_000, TYPE, GRPC);
        link.toClient();
        link.toServer();

        assertThat(link.complete).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"1024, 0", "1025, 1"})
    void onlyALargeRequestWaitsForMemory(String length, int waiting) {
        Ledgers.occupy(requests, others);
        link.part(link.head(LENGTH, length), 500, false);
        link.toServer();

        assertThat(requests.waits().waiting()).isEqualTo(waiting);
    }

    @ParameterizedTest
    @CsvSource({"65535, 1, 0", "65536, 0, 1"})
    void aRequestThatFitsInItsFirstWindowStopsWaitingWhenItHasArrived(int bytes, int complete, int waiting) {
        link.widen(MEMORY);
        Ledgers.occupy(requests, others);
        send(link, 1, bytes, TYPE, GRPC);

        assertThat(link.complete).hasSize(complete);
        assertThat(requests.waits().waiting()).isEqualTo(waiting);
    }

    /** The smaller first window makes the windows of both streams negative. */
    @Test
    void aRequestWithAReservationContinuesWhenAWaitingOneShrinksTheFirstWindow() {
        link.widen(MEMORY);
        int reserved = link.head(LENGTH, "20000");
        link.part(reserved, 10_000, false);
        link.toServer();
        Ledgers.occupy(requests, others);
        int waiting = link.head(LENGTH, "20000");
        link.part(waiting, 10_000, false);
        link.roundTrip();
        assertThat(link.firstWindow()).isEqualTo(Http2Intake.SMALL);

        link.part(reserved, 10_000, true);
        link.part(waiting, 10_000, true);
        link.roundTrip();
        link.roundTrip();
        assertThat(link.complete).containsExactly(reserved);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWindowOfAConnectionGrowsWithItsTrafficUnlessMemoryIsExhausted(boolean isExhausted) {
        if (isExhausted) {
            Ledgers.exhaust(requests, others);
        }
        send(link, 1, 60_000, TYPE, GRPC);
        link.toClient();

        assertThat(link.connectionWindow() > Http2Intake.FIRST_WINDOW).isEqualTo(!isExhausted);
    }

    /** Vert.x refills the window of a connection only for consumed bytes. */
    @Test
    void waitingRequestsLeaveTheWindowOfTheirConnectionOpen() {
        Http2Link vertx = new Http2Link(port, false);
        Ledgers.occupy(requests, others);
        send(vertx, 900, 20_000, TYPE, GRPC);
        for (int i = 0; i < 20; i++) {
            vertx.roundTrip();
        }
        vertx.complete.clear();
        int small = vertx.head(TYPE, GRPC);
        vertx.body(small, 100, true);
        vertx.toServer();

        assertThat(vertx.complete).containsExactly(small);
    }

    /** Vert.x keeps a body until its route reads it, for example during a login. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBodyThatNoRouteReadsYetCountsAndIsResetWithoutMemory(boolean isExhausted) {
        Http2Link vertx = new Http2Link(port, false);
        if (isExhausted) {
            Ledgers.exhaust(requests, others);
        }
        long before = requests.used();
        send(vertx, 1, 10_000, TYPE, "text/plain");
        vertx.toClient();

        assertThat(requests.used() - before).isEqualTo(isExhausted ? 0 : 10_000);
        assertThat(vertx.reset).hasSize(isExhausted ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"true, 49995", "false, 0"})
    void theOnlyRequestOfACallKeepsItsReservationUntilItsStreamEnds(boolean isOnlyRequest, int reserved) {
        int stream = link.head(TYPE, GRPC);
        link.toServer();
        if (isOnlyRequest) {
            link.intake.expectOneMessage(stream);
        }
        link.body(stream, 50_000, false);
        link.toServer();
        assertThat(requests.used()).isEqualTo(reserved);

        link.body(stream, 0, true);
        link.toServer();
        assertThat(requests.used()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDeadlineOfARequestDoesNotCountTheWaitForMemory(boolean waits) {
        if (waits) {
            Ledgers.occupy(requests, others);
        }
        AtomicBoolean isLate = new AtomicBoolean();
        send(link, 1, 100_000, TYPE, GRPC);
        link.connection.arrivals().limit(new Scope(), Duration.ofSeconds(1), () -> isLate.set(true));
        link.pass(3000);

        assertThat(isLate.get()).isEqualTo(!waits);
    }
}
