package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.trial.BuildVersion;
import io.fabric8.kubernetes.api.model.Event;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class IgnoredFieldsScenarioTest {

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void reportsEachUnknownKeyAndRestartsNoMember() {
        world.apply(OperatorHarness.THREE.replace("1.0.0", BuildVersion.VERSION) + "config: {alpah: '9'}\n");
        world.until("the warning", () -> world.isStable(3) && world.has("SpecAccepted", "True", "FieldsIgnored"));
        assertThat(world.kubelet.pods()).noneMatch(pod -> pod.toString().contains("ALPAH"));
        List<String> pods = world.podUids();

        world.patch("{\"spec\":{\"config\":{\"request-timeuot\":\"9s\"}}}");
        world.until("another event", () -> world.events("FieldsIgnored").size() == 2);
        assertThat(world.events("FieldsIgnored")).extracting(Event::getType).containsOnly("Warning");
        assertThat(world.condition("SpecAccepted").orElseThrow().getMessage()).contains("request-timeout");

        world.patch("{\"spec\":{\"config\":{\"compaction.retension\":\"24h\",\"alpha\":\"9\"}}}");
        world.until("the rejection", () -> world.has("SpecAccepted", "False", "UnsafeSetting"));
        assertThat(world.condition("SpecAccepted").orElseThrow().getMessage()).contains("compaction.retention");

        world.patch("{\"spec\":{\"config\":null}}");
        world.until("no warning", () -> world.isStable(3) && world.has("SpecAccepted", "True", "Accepted"));
        assertThat(world.podUids()).isEqualTo(pods);
    }
}
