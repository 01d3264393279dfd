package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.MemberStatus;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PlacementScenarioTest {
    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void membersGetTheZonesOfTheirNodes() {
        List<String> zones = List.of("a", "b", "b");
        List<String> scheduled = new ArrayList<>();
        for (int i = 0; i < zones.size(); i++) {
            var _ = world.client
                    .resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName(node(i))
                            .addToLabels(Names.ZONE, zones.get(i))
                            .endMetadata()
                            .build())
                    .create();
            scheduled.add("node-of/demo-" + i + ": " + node(i));
        }
        world.nodes.acceptsPlacements = false;
        world.apply(OperatorHarness.THREE + "\nleaderZones: [b, a]\npodTemplate: {annotations: {"
                + String.join(", ", scheduled) + "}}\n");
        world.until(
                "rejected placements",
                () -> world.isStable(3)
                        && world.has("FaultTolerant", "False", "QuorumInOneZone")
                        && world.has("LeaderZonesApplied", "False", "PrioritiesNotSet"));
        assertThat(world.nodes.placements).isEmpty();
        assertThat(world.resource().getStatus().members())
                .extracting(MemberStatus::zone)
                .isEqualTo(zones);
        List<String> pods = world.podUids();

        world.nodes.acceptsPlacements = true;
        world.until("priorities", () -> world.has("LeaderZonesApplied", "True", "PrioritiesSet"));
        assertThat(world.nodes.placements.values())
                .containsExactlyInAnyOrder(
                        new Placed("a", node(0), 1), new Placed("b", node(1), 2), new Placed("b", node(2), 2));

        var _ = world.client.nodes().withName(node(0)).delete();
        world.restartOperator();
        world.patch("{\"spec\":{\"leaderZones\":[\"typo\"]}}");
        world.until("no priorities", () -> world.has("LeaderZonesApplied", "False", "NoVoterInZones"));
        assertThat(world.nodes.placements.values())
                .as("an unreadable node keeps its zone")
                .contains(new Placed("a", node(0), 0));
        assertThat(world.podUids()).isEqualTo(pods);
    }

    private String node(int ordinal) {
        return world.namespace + "-" + ordinal;
    }
}
