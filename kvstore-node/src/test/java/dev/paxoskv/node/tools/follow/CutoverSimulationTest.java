package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.node.simulation.Tier;
import dev.paxoskv.node.tools.follow.CutoverSimulation.Defect;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CutoverSimulationTest {
    private static final int SEEDS = Tier.size(3_000, 100_000);

    @Test
    void storesNeverBothAcceptWritesAndOneCommandRecovers() {
        Set<Stage> reached = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                reached.add(new CutoverSimulation(seed, Defect.NONE).run());
            } catch (AssertionError broken) {
                throw new AssertionError("seed " + seed, broken);
            }
        }
        assertThat(reached)
                .filteredOn(stage -> stage.attempt() > 3)
                .extracting(Stage::phase)
                .contains(FollowPhase.FOLLOWING, FollowPhase.SEALED, FollowPhase.LIVE);
    }

    @ParameterizedTest
    @CsvSource({
        "ONE_FENCE_FOR_ALL_ATTEMPTS, both stores accept writes",
        "DISARM_BEFORE_ABORT, both stores accept writes",
        "ABORT_ASSUMED_TO_SUCCEED, both stores accept writes",
        "CHANGE_IGNORES_ATTEMPT, both stores accept writes",
        "AUTOMATIC_ABORT_OF_COMPLETE_ATTEMPT, an automatic abort strands clients",
        "LATE_COPY_ACCEPTED, the copy differs",
        "FENCE_NOT_VERIFIED, both stores accept writes",
        "REVISION_NOT_VERIFIED, the copy differs",
        "EARLIER_FENCES_LEFT, no store accepts writes",
        "CLIENTS_NOT_SEEN, a client is left behind",
        "ADDRESS_NOT_TRIED, no client can connect",
        "SILENCE_TAKEN_FOR_A_STOP, a lock has two owners",
        "STOP_TAKEN_FOR_A_FENCE, the copy differs",
        "SWITCH_NOT_MONITORED, the copy differs",
        "LEASES_NOT_HELD, a lock has two owners",
        "SEALED_CLUSTER_RENEWS, etcd breaks a confirmed renewal",
        "DISARMING_FORGOTTEN, the copy differs",
        "SIGNAL_KILLS, the pause does not end"
    })
    void findsPlantedDefect(Defect defect, String symptom) {
        // this one needs a rare order of requests, so its search starts near a seed that has it
        long first = defect == Defect.CHANGE_IGNORES_ATTEMPT ? 18_900 : 0;
        assertThat(LongStream.range(first, 100_000)
                        .anyMatch(seed -> failure(seed, defect).contains(symptom)))
                .isTrue();
    }

    private static String failure(long seed, Defect defect) {
        try {
            new CutoverSimulation(seed, defect).run();
            return "";
        } catch (AssertionError broken) {
            return String.valueOf(broken.getMessage());
        }
    }
}
