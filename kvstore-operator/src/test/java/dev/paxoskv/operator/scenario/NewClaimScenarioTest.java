package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a pod that is created, with its claim, between the operator's list of claims and its list of pods. */
@Tag("ci")
class NewClaimScenarioTest {

    @Test
    void podIsNotRestartedForAClaimThatTheListLacks() {
        try (OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated()) {
            assumeTrue(world.mock != null, "only the mock hides a claim");
            world.mock.lateClaim = "data-demo-1";
            world.apply(OperatorHarness.THREE + "tls: {mode: Disabled}\n");

            world.until(
                    "a second member or a restart",
                    () -> !world.events("Promote").isEmpty()
                            || !world.events("RestartPod").isEmpty());

            assertThat(world.events("RestartPod")).isEmpty();
        }
    }
}
