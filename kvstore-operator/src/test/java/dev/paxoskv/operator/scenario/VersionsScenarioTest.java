package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the members of the oldest supported version, and those that are older. */
@Tag("ci")
class VersionsScenarioTest {
    private static final String OLDEST = OperatorHarness.THREE.replace("1.0.0", "0.5.0");
    private static final String UPGRADE = "{\"spec\":{\"version\":\"0.6.0\"}}";

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void warnsOfANewerSettingUntilTheRollingUpgrade() {
        world.apply(OLDEST + "config: {grpc-gateway: 'false'}\n");
        world.until("the warning", () -> world.isStable(3) && world.has("SpecAccepted", "True", "MembersTooOld"));
        assertThat(world.events("MembersTooOld")).extracting(Event::getType).containsOnly("Warning");

        world.patch(UPGRADE);

        world.until("the upgrade", () -> world.isStable(3) && world.has("SpecAccepted", "True", "Accepted"));
    }

    @Test
    void upgradesOlderMembersOnlyAfterAllHaveStopped() {
        world.apply(OLDEST);
        world.until("three members", () -> world.isStable(3));
        List<String> members = memberIds();
        world.nodes.report("0.3.0");
        world.until("the rejection", this::isUnsupported);

        assertThatNothingChanges(() -> world.patch("{\"spec\":{\"version\":\"0.6.0\",\"replicas\":1}}"));
        assertThat(world.has("Available", "True", "QuorumReachable"))
                .as("backups need this condition")
                .isTrue();
        assertThat(world.condition("Stalled").orElseThrow().getMessage())
                .contains("version 0.3.0", "kubectl -n " + world.namespace + " scale statefulset demo --replicas=0");

        world.patch("{\"spec\":{\"version\":\"0.3.0\",\"replicas\":3}}");
        var _ = set().patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"replicas\":0}}");
        world.until("no pods", () -> world.podUids().isEmpty() && isUnsupported());
        assertThatNothingChanges(() -> {});

        world.patch(UPGRADE);
        world.until("the new members", () -> world.isStable(3) && world.has("SpecAccepted", "True", "Accepted"));
        assertThat(world.resource().getStatus().version()).isEqualTo("0.6.0");
        assertThat(memberIds()).isEqualTo(members);
        assertThat(world.nodes.formed).isOne();
        assertThat(world.events("RestartPod")).isEmpty();
    }

    @Test
    void asksTheMembersIfTheStatusDoesNotShowTheirVersion() {
        world.apply(OLDEST);
        world.until("three members", () -> world.isStable(3));

        assertThatNothingChanges(() -> {
            world.stopOperator();
            world.nodes.report("0.4.0");
            PaxosKVCluster restored = world.resource();
            restored.setStatus(PaxosKVClusterStatus.NONE);
            var _ = world.client.resource(restored).updateStatus();
            world.patch(UPGRADE);
            world.restartOperator();
        });
    }

    @Test
    void createsNoClusterOfAnOlderVersion() {
        world.apply(OLDEST.replace("0.5.0", "0.4.9"));
        world.until("the rejection", this::isUnsupported);
        assertThat(set().get()).isNull();

        world.patch(UPGRADE);
        world.until("three members", () -> world.isStable(3));
    }

    private void assertThatNothingChanges(Runnable step) {
        StatefulSetSpec before = set().require().getSpec();
        List<String> pods = world.podUids();
        step.run();
        world.until("the rejection", this::isUnsupported);
        world.untilReconciliations(3);
        assertThat(set().require().getSpec()).isEqualTo(before);
        assertThat(world.podUids()).isEqualTo(pods);
    }

    private boolean isUnsupported() {
        return world.resource().hasObservedSpec()
                && world.has("SpecAccepted", "False", "UnsupportedVersion")
                && world.has("Stalled", "True", "UnsupportedVersion")
                && world.has("Paused", "True", "UnsupportedVersion");
    }

    private List<String> memberIds() {
        return List.of(world.memberId(0), world.memberId(1), world.memberId(2));
    }

    private Resource<StatefulSet> set() {
        return world.client.apps().statefulSets().inNamespace(world.namespace).withName("demo");
    }
}
