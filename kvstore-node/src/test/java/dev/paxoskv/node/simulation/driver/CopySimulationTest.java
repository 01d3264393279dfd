package dev.paxoskv.node.simulation.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.simulation.Seeds;
import dev.paxoskv.node.simulation.Tier;
import dev.paxoskv.node.simulation.mutation.Patch;
import dev.paxoskv.node.simulation.mutation.PatchedCore;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeds of {@link CopyRun}. {@code simulation.copies.seeds} sets their number, {@code .from} the first one. */
@Tag("ci")
class CopySimulationTest {
    private static final List<Patch> WITHOUT_RULES = List.of(
            new Patch("paxos/formation/MemberLocations.java", "case UNKNOWN -> same;", "case UNKNOWN -> true;"),
            new Patch("paxos/formation/JournalHistory.java", "rolledBack = true;", ""));

    @BeforeAll
    static void muteNodeLog() {
        NodeLog.mute();
    }

    @AfterAll
    static void restoreNodeLog() {
        NodeLog.restore();
    }

    @Test
    void onlyCopiesStayOut() {
        BiFunction<Long, Boolean, Outcome> run = new SimulatedClasses(List.of()).runs(CopyRun.class);
        Seeds.of("simulation.copies", Tier.size(2, 8), 4).forEach(seed -> {
            Outcome outcome = run.apply(seed, true);
            assertThat(outcome.violation())
                    .as(() -> String.join("\n", outcome.notes()) + "\nseed " + seed)
                    .isEmpty();
        });
    }

    @Test
    void defectsFitTheSource() {
        assertThat(PatchedCore.patchedTexts(WITHOUT_RULES)).hasSize(2);
    }

    @Test
    @Tag("full")
    void eachFaultLosesAWriteWithoutItsRule() {
        for (int parity = 0; parity < 2; parity++) {
            BiFunction<Long, Boolean, Outcome> run =
                    new SimulatedClasses(List.of(WITHOUT_RULES.get(parity))).runs(CopyRun.class);
            assertThat(LongStream.iterate(2 + parity, seed -> seed < 40, seed -> seed + 2)
                            .filter(seed -> run.apply(seed, false).oracle().equals(CopyRun.LOST))
                            .findFirst())
                    .as("%s", WITHOUT_RULES.get(parity))
                    .isPresent();
        }
    }
}
