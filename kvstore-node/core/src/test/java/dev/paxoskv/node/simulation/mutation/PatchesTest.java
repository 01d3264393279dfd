package dev.paxoskv.node.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.simulation.mutation.MembershipDefects.Defect;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Only the full tier plants the defects. This test already tells the author of a change that one no longer fits. */
class PatchesTest {

    @Test
    void eachDefectFitsTheSource() {
        Stream<Defect> defects = Stream.of(
                        MutationTest.sourceDefects(),
                        MutationTest.peaceDefects(),
                        MutationTest.claimDefects(),
                        RetryDefects.all().stream())
                .flatMap(some -> some);

        assertThat(defects)
                .allSatisfy(defect ->
                        assertThat(PatchedCore.patchedTexts(defect.patches())).isNotEmpty());
    }
}
