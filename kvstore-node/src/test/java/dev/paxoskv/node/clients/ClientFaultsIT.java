package dev.paxoskv.node.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One table of faults for each {@link Program}: the clients, Python's runtimes, and releases. A fault hits the first endpoints, and the
 * second one is the leader. The property {@code clients.faults} selects rows, such as {@code frozen,cut_off}.
 * {@code clients.server} names a native executable for the members alone, and {@code clients.patience} sets the seconds
 * to wait for a condition.
 *
 * <p>Each client has a watch, a lease and a lock, and waits for a second lock. A fault that leaves it a working member
 * must do no harm, except that its first write may fail, because that can go to the member that has just served it.
 * Otherwise owners must learn of their loss. The clients of the last release are controls: they must work before the
 * fault, and what they fail afterwards is only printed. The test has no TLS, and loses no packets of the clients.
 */
@Tag("full")
class ClientFaultsIT {
    private static final int ALL = FailingCluster.SIZE;

    /** Longer than the time between two renewals. */
    private static final Duration TOKEN_GAP = Duration.ofMillis(3500);

    private static @Nullable FailingCluster shared;

    @TempDir
    static Path clusters;

    enum Fault {
        FROZEN,
        CUT_OFF,
        ONE_NAME,
        TOKEN_EXPIRED,
        TOKEN_MISSING,
        BUSY_READER,
        TAKEN_AWAY,
        STRANDED,
        ALL_FROZEN,
        FROZEN_AT_CLOSE,
        ONE_REPLACED,
        ALL_REPLACED,
        REMOVED
    }

    static Stream<Fault> faults() {
        String selected = System.getProperty("clients.faults", "").toUpperCase(Locale.ROOT);
        return selected.isEmpty()
                ? Stream.of(Fault.values())
                : Stream.of(selected.split(",", -1)).map(Fault::valueOf);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void allClientsKeepTheirPromises(Fault fault, @TempDir Path directory) throws IOException {
        Application.assumeTools();
        FailingCluster cluster = healthyCluster();
        try (Trial trial = new Trial(cluster, directory, directory.getFileName().toString())) {
            inject(fault, cluster, trial);
            expect(fault, cluster, trial);
            List<String> failures = trial.settle();
            trial.failuresOfControls()
                    .forEach(failure -> System.out.println(fault + ", control " + failure.replaceAll("\\s+", " ")));
            assertThat(failures).as("%s; the logs are in %s", fault, directory).isEmpty();
        }
    }

    private static void inject(Fault fault, FailingCluster cluster, Trial trial) throws IOException {
        boolean replaces = fault == Fault.ONE_REPLACED || fault == Fault.ALL_REPLACED;
        Runnable stranger = replaces ? cluster.prepareStranger(trial.watchedKey()) : () -> {};
        if (fault == Fault.ONE_NAME) {
            trial.startWithOneName();
        } else {
            trial.start(fault == Fault.STRANDED ? 2 : ALL);
        }
        switch (fault) {
            case FROZEN, ONE_NAME -> cluster.first(2).forEach(cluster::freeze);
            case ALL_FROZEN, FROZEN_AT_CLOSE -> cluster.first(ALL).forEach(cluster::freeze);
            case CUT_OFF, STRANDED -> cluster.cutOff(cluster.first(2));
            case REMOVED -> cluster.first(1).forEach(cluster::remove);
            case BUSY_READER -> trial.outpaceReaders();
            case TAKEN_AWAY -> trial.takeAway();
            case TOKEN_EXPIRED -> {
                trial.setToken(cluster.token(Duration.ofHours(-1)));
                reconnectBeforeNextToken(cluster, trial);
            }
            case TOKEN_MISSING -> {
                trial.deleteToken();
                reconnectBeforeNextToken(cluster, trial);
            }
            case ONE_REPLACED -> {
                cluster.first(1).forEach(cluster::kill);
                stranger.run();
                cluster.kill(cluster.first(2).getLast()); // during the election, only the stranger serves
            }
            case ALL_REPLACED -> {
                cluster.first(ALL).forEach(cluster::kill);
                stranger.run();
            }
        }
    }

    /** An open watch needs no token, so its member ends. */
    private static void reconnectBeforeNextToken(FailingCluster cluster, Trial trial) throws IOException {
        cluster.first(1).forEach(cluster::kill);
        Await.pause(TOKEN_GAP.toNanos());
        trial.setToken(cluster.token());
    }

    private static void expect(Fault fault, FailingCluster cluster, Trial trial) throws IOException {
        switch (fault) {
            case FROZEN, CUT_OFF, ONE_NAME, TOKEN_EXPIRED, TOKEN_MISSING, REMOVED ->
                trial.expectNoHarm("running", "new");
            case ONE_REPLACED -> trial.expectNoHarm("running"); // a new client cannot know which cluster is meant
            case FROZEN_AT_CLOSE -> trial.expectClosing();
            case BUSY_READER -> trial.expectReadersToCatchUp();
            case TAKEN_AWAY -> {
                trial.expectLosses();
                trial.expectClosing();
            }
            case STRANDED -> {
                trial.expectNoticeBeforeNextOwner();
                expectOutage(cluster, trial);
            }
            case ALL_FROZEN -> expectOutage(cluster, trial);
            case ALL_REPLACED -> {
                trial.expectLosses();
                trial.expectOtherCluster();
                trial.expectClosing();
            }
        }
    }

    private static void expectOutage(FailingCluster cluster, Trial trial) {
        trial.expectTimeouts();
        trial.expectLosses();
        trial.settle();
        cluster.heal();
        trial.expectAllChanges();
        trial.expectExpiries();
        trial.settle();
        trial.expectNoRejectedWrite();
        trial.expectClosing();
    }

    private static FailingCluster healthyCluster() throws IOException {
        FailingCluster cluster = shared;
        if (cluster == null || !cluster.hasAllMembers()) {
            stop();
            cluster = new FailingCluster(Files.createTempDirectory(clusters, "cluster"));
            shared = cluster;
        }
        cluster.heal();
        return cluster;
    }

    @AfterAll
    static void stop() throws IOException {
        if (shared != null) {
            shared.close();
            shared = null;
        }
    }
}
