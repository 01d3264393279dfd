package dev.paxoskv.node.server.fairness;

import static dev.paxoskv.node.server.fairness.LogModel.MILLI;
import static dev.paxoskv.node.server.fairness.LogModel.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.fairness.LogModel.Client;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Floods of a {@link LogModel}, which takes 198 large writes a second by default. All times are simulated. */
@Tag("ci")
class FloodModelTest {
    private static final int LARGE = 100_000;

    @ParameterizedTest
    @CsvSource({"1, 1, 256, 100000", "1, 256, 1, 100000", "3, 3, 64, 100000", "2, 8, 1000, 1000"})
    void quietClientsOfAllMembersDoNotWaitBehindAFlood(int members, int flows, int writes, int bytes) {
        for (int seed = 0; seed < 3; seed++) {
            LogModel log = new LogModel(seed);
            List<Client> flood = IntStream.range(0, flows)
                    .mapToObj(i -> log.client(i % members, bytes).floods(writes))
                    .toList();
            List<Client> quiet = IntStream.range(0, 3)
                    .mapToObj(i -> log.client(i, 256).sends(50, 5 * SECOND))
                    .toList();
            log.run(3);
            log.run(12);

            long backlogMillis = 1000 * Cost.of(bytes, 0) * flows * writes / log.costPerSecond;
            long share = 12 * log.costPerSecond / Cost.of(bytes, 0) / flows;
            for (Client client : quiet) {
                assertThat(client.failed).isZero();
                assertThat(client.p99Millis()).as("seed %d", seed).isLessThan(backlogMillis / 4);
            }
            for (Client client : flood) {
                assertThat(client.failed).isZero();
                assertThat((long) client.done()).as("seed %d", seed).isGreaterThan(share / 4);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 256, 100000",
        "20, 1, 256, 100000",
        "1, 50, 100, 100000",
        "400, 1, 40, 100000",
        "400, 1, 2000, 256",
        "5, 100, 2000, 256"
    })
    void aLoneClientKeepsItsThroughputWhenTheHardwareBecomesSlow(int sync, int roundTrip, int writes, int bytes) {
        List<Client> runs = Stream.of(true, false)
                .map(schedules -> {
                    LogModel log = new LogModel(sync + roundTrip);
                    if (!schedules) {
                        log.withoutScheduler(0);
                    }
                    log.costPerSecond = 100_000_000;
                    Client client = log.client(0, bytes).floods(writes);
                    log.run(1);
                    log.sync = sync * MILLI;
                    log.roundTrip = roundTrip * MILLI;
                    log.run(15);
                    log.run(30);
                    return client;
                })
                .toList();

        assertThat(runs.getFirst().failed).isZero();
        assertThat(runs.getFirst().done()).isGreaterThan(runs.getLast().done() * 85 / 100);
    }

    @Test
    void theQueueIsShorterWhileSmallWritesPassLargeOnes() {
        LogModel log = new LogModel(1);
        log.costPerSecond = 200_000_000;
        log.client(0, LARGE).floods(256);
        Client observer = log.client(1, 256).sends(50, SECOND);
        log.run(3);
        log.run(3);
        long alone = observer.p99Millis();
        log.client(0, 256).sends(50, SECOND);
        log.run(1);
        log.run(3);

        assertThat(observer.p99Millis()).isLessThan(alone - 8);
    }

    @Test
    void twoFloodedMembersGetSimilarPartsOfTheLogWhicheverCameFirst() {
        for (int seed = 0; seed < 5; seed++) {
            LogModel log = new LogModel(seed);
            log.roundTrip = 10 * MILLI;
            Client early = log.client(0, LARGE).floods(256);
            log.run(5);
            Client late = log.client(1, LARGE).floods(256);
            log.run(20);
            log.run(5);

            int percentOfLate = 100 * late.done() / (early.done() + late.done());
            assertThat(percentOfLate).as("seed %d", seed).isBetween(35, 65);
        }
    }

    @Test
    void theQueueShrinksWhenTheHardwareBecomesFast() {
        LogModel log = new LogModel(1);
        log.roundTrip = 100 * MILLI;
        log.client(0, LARGE).floods(256);
        log.client(1, LARGE).floods(256);
        Client quiet = log.client(2, 256).sends(50, 5 * SECOND);
        log.run(20);
        log.roundTrip = MILLI;
        log.run(20);
        log.run(10);

        assertThat(quiet.p99Millis()).isLessThan(130);
    }

    @ParameterizedTest
    @CsvSource({"240, 1000", "2000, 200", "2000, 1000", "2000, 5000"})
    void aQuietClientStaysWellBesideOneThatGivesUp(int perSecond, int timeoutMillis) {
        LogModel log = new LogModel(perSecond);
        Client flood = log.client(0, LARGE).sends(perSecond, timeoutMillis * MILLI);
        Client quiet = log.client(0, 256).sends(50, SECOND);
        log.run(10);
        log.run(10);

        assertThat(flood.failed).isPositive();
        assertThat(quiet.failed).isZero();
    }

    @ParameterizedTest
    @CsvSource({"false, 300", "false, 2000", "true, 300", "true, 2000"})
    void aQuietClientStaysWellBesideAQueueInTheClientAndAConnectionForEachRequest(boolean reconnects, int perSecond) {
        LogModel log = new LogModel(perSecond);
        Client flood = log.client(0, LARGE);
        (reconnects ? flood.reconnects() : flood.withStreams(100)).sends(perSecond, SECOND);
        Client quiet = log.client(0, 256).reconnects().sends(50, SECOND);
        log.run(5);
        log.run(30);

        assertThat(flood.failed).isPositive();
        assertThat(quiet.failed).isZero();
    }

    @Test
    void aFloodAtAnOlderMemberDoesNotStarveTheClientsOfANewerOne() {
        LogModel log = new LogModel(1);
        log.withoutScheduler(0);
        Client ofNew = log.client(1, LARGE).floods(64);
        Client quiet = log.client(1, 256).sends(50, 5 * SECOND);
        log.run(3);
        Client ofOld = log.client(0, LARGE).floods(64);
        log.run(30);

        assertThat(quiet.failed).isZero();
        assertThat(ofNew.done()).isGreaterThan(ofOld.done() / 2);
    }
}
