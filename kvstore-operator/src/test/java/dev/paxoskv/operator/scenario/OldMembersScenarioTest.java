package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class OldMembersScenarioTest {

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void warnsOfAnIgnoredSettingUntilTheUpgrade() {
        world.apply(OperatorHarness.THREE.replace("1.0.0", "0.1.0") + "config: {grpc-on-http-port: 'false'}\n");
        world.until("the warning", () -> world.isStable(3) && world.has("SpecAccepted", "True", "MembersTooOld"));
        assertThat(world.events("MembersTooOld")).extracting(Event::getType).containsOnly("Warning");

        world.patch("{\"spec\":{\"version\":\"0.2.0\"}}");

        world.until("the upgrade", () -> world.isStable(3) && world.has("SpecAccepted", "True", "Accepted"));
    }
}
