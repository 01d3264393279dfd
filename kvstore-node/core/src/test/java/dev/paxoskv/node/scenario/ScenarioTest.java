package dev.paxoskv.node.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.simulation.faults.Tamper;
import dev.paxoskv.node.simulation.mutation.MembershipDefects;
import dev.paxoskv.node.simulation.mutation.Patch;
import dev.paxoskv.node.simulation.mutation.PatchedCore;
import dev.paxoskv.node.simulation.mutation.ReadDefects;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every file under {@code src/test/resources/scenarios}; {@link Scenario} describes the commands. */
class ScenarioTest {

    static Stream<String> scenarios() throws IOException {
        try (Stream<Path> files = Files.list(directory())) {
            return files.map(file -> file.getFileName().toString()).sorted().toList().stream();
        }
    }

    private static Path directory() {
        try {
            return Path.of(Objects.requireNonNull(ScenarioTest.class.getResource("/scenarios"))
                    .toURI());
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static Scenario scenario(String file, Tamper.Factory tampers) {
        try {
            return new Scenario(file, Files.readAllLines(directory().resolve(file)), 1, tampers);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void passes(String file) {
        if (file.equals("stop-sign.txt")) {
            // the unchanged core rejects this change: it replaces one voter at a time
            run(
                    new PatchedCore(List.of(MembershipDefects.manyAtOnce())).create(ScenarioRun.class, Consumer.class),
                    file);
        } else {
            scenario(file, Tamper.Factory.NONE).run();
        }
    }

    @Test
    @Tag("full")
    void detectsLogReadsThatDoNotWaitForQueuedWrites() {
        Tamper.Factory readsEarly = (genesis, self) -> new Tamper() {
            @Override
            public boolean readsPastQueuedWrites() {
                return true;
            }
        };
        assertThatThrownBy(() -> scenario("pages-behind-writes.txt", readsEarly).run())
                .hasMessageContaining("chosen is chosen");
    }

    @Test
    @Tag("full")
    void detectsTruncatedLogTreatedAsEmpty() {
        finds("agreement", "candidate-needs-snapshot.txt", MembershipDefects.truncatedIsEmpty());
    }

    @Test
    @Tag("full")
    void detectsTwoConfigurationsWithTheSameEpoch() {
        finds("epochs ascend by one|configuration is chosen", "rival-changes.txt", MembershipDefects.bothOfOneEpoch());
    }

    @Test
    @Tag("full")
    void detectsLeaderThatPreemptsItsSuccessor() {
        finds("does not hold", "transfer-preempts-the-leader.txt", MembershipDefects.preemptsItsSuccessor());
    }

    @Test
    @Tag("full")
    void detectsDamagedVoteTreatedAsMissing() {
        finds("agreement", "damaged-vote.txt", MembershipDefects.faultyIsEmpty());
    }

    @Test
    @Tag("full")
    void detectsDamagedPromiseTreatedAsMissing() {
        Tamper.Factory careless = (genesis, self) -> new Tamper() {
            @Override
            public boolean ignoresDamagedPromise() {
                return true;
            }
        };
        assertThatThrownBy(() -> scenario("damaged-promise.txt", careless).run())
                .hasMessageContaining("promises survive");
    }

    @Test
    @Tag("full")
    void detectsHeartbeatRoundFromBeforeTheRead() {
        assertThatThrownBy(() -> scenario("late-heartbeat-ack.txt", ReadDefects.anyRoundWillDo())
                        .run())
                .hasMessageContaining("expect r1 open");
    }

    @Test
    @Tag("full")
    void detectsReadRequestThatAcknowledgesAPreemptedLeader() {
        finds(
                "acknowledged ballot is not below the promise",
                "read-after-a-promise.txt",
                List.of(ReadDefects.acknowledgesDespiteHigherPromise()));
    }

    @Test
    @Tag("full")
    void detectsRelayThatReusesItsIndex() {
        finds("expect r2 open", "sick-relayed-read.txt", List.of(ReadDefects.relaysAnOldIndex()));
    }

    /** Several voters change at a time here: with one at a time, the majorities would always overlap. */
    @Test
    @Tag("full")
    void detectsStopSignInsteadOfAlphaWindow() {
        List<Patch> stopSign = new ArrayList<>(MembershipDefects.stopSign());
        stopSign.add(MembershipDefects.manyAtOnce());
        finds("agreement", "stop-sign.txt", stopSign);
    }

    private static void finds(String oracle, String file, List<Patch> defect) {
        PatchedCore core = new PatchedCore(defect);
        core.disableAssertions();
        Consumer<?> scenario = core.create(ScenarioRun.class, Consumer.class);
        assertThatThrownBy(() -> run(scenario, file)).hasMessageFindingMatch(oracle);
    }

    @SuppressWarnings("unchecked")
    private static void run(Consumer<?> scenario, String file) {
        ((Consumer<String>) scenario).accept(file);
    }

    @Test
    void everyDefectOfTheNaiveAlgorithmHasAScenario() throws IOException {
        List<String> files = scenarios().toList();
        for (int defect = 1; defect <= 12; defect++) {
            String prefix = "defect-%02d-".formatted(defect);
            assertThat(files).as("scenarios of defect %d", defect).anyMatch(file -> file.startsWith(prefix));
        }
    }
}
