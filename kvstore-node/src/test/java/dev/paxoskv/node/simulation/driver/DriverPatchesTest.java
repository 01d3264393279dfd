package dev.paxoskv.node.simulation.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.replica.core.CoreLoop;
import dev.paxoskv.node.simulation.mutation.PatchedCore;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks in the CI tier that the defects of {@link DriverMutationTest} can be planted. */
class DriverPatchesTest {

    @Test
    void simulatedNodesCheckTheirAssertions() throws ClassNotFoundException {
        Class<?> simulated = new SimulatedClasses(List.of()).loadClass(CoreLoop.class.getName());

        assertThat(simulated).isNotEqualTo(CoreLoop.class).matches(Class::desiredAssertionStatus);
    }

    @Test
    void eachDefectFitsTheSource() {
        assertThat(Stream.of(
                                DriverMutationTest.defects(),
                                DriverMutationTest.churnDefects(),
                                DriverMutationTest.slowDefects(),
                                DriverMutationTest.housekeepingDefects(),
                                DriverMutationTest.transferDefects())
                        .flatMap(defects -> defects))
                .allSatisfy(defect -> assertThat(PatchedCore.patchedTexts(List.of(defect.patch())))
                        .isNotEmpty());
    }
}
