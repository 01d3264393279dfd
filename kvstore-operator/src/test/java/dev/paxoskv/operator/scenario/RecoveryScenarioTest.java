package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.RecoveryStatus;
import dev.paxoskv.operator.api.v1alpha1.RecoveryStatus.Phase;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the recovery from the loss of most volumes, and invalid requests for it. */
@Tag("ci")
class RecoveryScenarioTest {

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    private void createThreeMembers() {
        world.apply(OperatorHarness.THREE);
        world.until("three members", () -> world.isStable(3));
    }

    private void loseMajority() {
        createThreeMembers();
        world.kubelet.loseDisk(0);
        world.kubelet.loseDisk(2);
        world.until("no quorum", () -> world.has("Available", "False", "QuorumLost"));
        assertThat(world.has("Degraded", "True", "QuorumLost")).isTrue();
    }

    private String clusterId() {
        return Objects.requireNonNull(world.resource().getStatus().clusterId());
    }

    private RecoveryStatus recovery() {
        return Objects.requireNonNull(world.resource().getStatus().recovery());
    }

    private List<Job> jobs() {
        return world.client
                .batch()
                .v1()
                .jobs()
                .inNamespace(world.namespace)
                .list()
                .getItems();
    }

    private boolean isRequestRemoved() {
        return world.resource().getSpec().recovery() == null;
    }

    private String removalReason() {
        return world.events("ClearRecovery").stream().map(Event::getMessage).reduce("", String::concat);
    }

    @Test
    void recoversFromSurvivorWithNewClusterId() {
        loseMajority();
        String old = clusterId();
        world.requestRecovery("demo-1", false);
        world.deleteOtherVolumes();
        world.until("three members", () -> world.isStable(3) && !clusterId().equals(old) && isRequestRemoved());
        assertThat(recovery().phase()).isEqualTo(Phase.Completed);
        assertThat(recovery().survivor()).isEqualTo("demo-1");
        assertThat(recovery().newClusterId()).isEqualTo(clusterId());
        assertThat(world.jobs.commands)
                .anySatisfy(command -> assertThat(command)
                        .containsSequence("--acknowledge-data-loss", old, "--cluster-id", clusterId()));
        assertThat(world.jobs.pods)
                .flatMap(pod -> pod.getContainers().getFirst().getEnv())
                .contains(
                        new EnvVar("PAXOSKV_REPLACES", old, null),
                        new EnvVar("PAXOSKV_ASSUME_STOPPED", "true", null),
                        new EnvVar("PAXOSKV_TLS_CA_FILE", "/etc/paxoskv/tls/ca.crt", null));
        assertThat(jobs()).as("finished jobs would keep the volumes in use").isEmpty();
        assertThat(world.jobs.pods)
                .as("the jobs must fit where the members did")
                .map(pod -> pod.getContainers().getFirst().getResources().getRequests())
                .containsOnly(Map.of("cpu", new Quantity("250m"), "memory", new Quantity("512Mi")));
        assertThat(world.nodes.formed).isOne();
    }

    @Tag("full")
    @Test
    void toleratesRepeatedJob() {
        loseMajority();
        world.jobs.runTwice = true;
        String old = clusterId();
        world.requestRecovery("demo-1", false);
        world.deleteOtherVolumes();
        world.until("three members", () -> world.isStable(3) && !clusterId().equals(old));
        assertThat(recovery().newClusterId()).isEqualTo(clusterId());
    }

    @Test
    void keepsOtherVolumesUntilUserConfirmsDeletion() {
        loseMajority();
        String old = clusterId();
        world.requestRecovery("demo-1", true);
        world.until("the survivor", () -> world.has("Degraded", "True", "OldVolumes"));
        assertThat(world.events("ClearVolumeDeletion")).isNotEmpty();
        assertThat(world.has("Available", "True", "QuorumReachable")).isTrue();
        assertThat(clusterId()).isNotEqualTo(old);
        assertThat(world.podUids()).hasSize(1);
        assertThat(world.client
                        .persistentVolumeClaims()
                        .inNamespace(world.namespace)
                        .list()
                        .getItems())
                .hasSize(3);
        world.deleteOtherVolumes();
        world.until("three members", () -> world.isStable(3));
    }

    @Test
    void keepsTheVolumeOfAnExcludedMemberUntilTheUserDeletesIt() {
        loseMajority();
        var claim = world.client
                .persistentVolumeClaims()
                .inNamespace(world.namespace)
                .withName("data-demo-0");
        var _ = claim.edit(excluded -> {
            excluded.getMetadata().getAnnotations().put("paxoskv.dev/excluded", "rolled_back");
            return excluded;
        });
        String volume = claimUid("demo-0");
        world.requestRecovery("demo-1", false);
        world.deleteOtherVolumes();
        world.until("the advice", () -> isStalledWith("delete pvc data-demo-0 --wait=false") || world.isStable(3));
        assertThat(claimUid("demo-0")).isEqualTo(volume);
        assertThat(world.kubelet.claimOf("demo-2")).as("the other volume").isNull();
        var _ = claim.delete();
        world.until("three members", () -> world.isStable(3));
    }

    private boolean isStalledWith(String text) {
        return world.condition("Stalled")
                .filter(stalled -> stalled.getMessage().contains(text))
                .isPresent();
    }

    @Test
    void keepsTheVolumeOfAnotherClusterUntilTheUserDeletesIt() {
        loseMajority();
        String other = "0123456789abcdef";
        String volume = claimUid("demo-0");
        world.nodes.fill(volume, other);
        world.kubelet.killPod(0);
        world.until("two clusters", () -> world.has("Degraded", "True", "SplitBrain"));
        world.requestRecovery("demo-1", false);
        world.deleteOtherVolumes();
        world.until("the advice", () -> isStalledWith("another cluster") || world.isStable(3));
        assertThat(claimUid("demo-0")).isEqualTo(volume);
        assertThat(world.kubelet.claimOf("demo-2")).as("the other volume").isNull();
        assertThat(world.condition("Stalled").orElseThrow().getMessage())
                .contains("the claim of demo-0", other, "describe pvc");
        var _ = world.client
                .resource(Objects.requireNonNull(world.kubelet.claimOf("demo-0")))
                .delete();
        world.until("three members", () -> world.isStable(3));
    }

    private String claimUid(String pod) {
        return Objects.requireNonNull(world.kubelet.claimOf(pod)).getMetadata().getUid();
    }

    /**
     * Regression test: an old request once destroyed a healthy cluster when the operator later could not reach the members.
     */
    @Tag("full")
    @Test
    void removesRequestIfClusterHasQuorum() {
        createThreeMembers();
        world.requestRecovery("demo-1", true);
        world.until("the request is removed", this::isRequestRemoved);
        assertThat(removalReason()).contains("the members have a quorum");
        List<String> pods = world.podUids();
        world.nodes.hidden = true;
        world.until("the operator reaches no member", () -> world.has("Degraded", "True", "MembersUnreachable"));
        world.untilReconciliations(10);
        assertThat(world.podUids()).isEqualTo(pods);
    }

    @Test
    void doesNotRecoverUnreachableMembers() {
        createThreeMembers();
        List<String> pods = world.podUids();
        world.nodes.hidden = true;
        world.until("the operator reaches no member", () -> world.has("Degraded", "True", "MembersUnreachable"));
        assertThat(world.has("Available", "True", "PodsReady")).isTrue();
        world.requestRecovery("demo-1", true);
        world.until("the request is removed", this::isRequestRemoved);
        assertThat(removalReason()).contains("is ready");
        world.nodes.hidden = false;
        world.until("three members", () -> world.isStable(3));
        assertThat(world.podUids()).isEqualTo(pods);
        assertThat(world.resource().getStatus().recovery()).isNull();
    }

    @Tag("full")
    @Test
    void requestExpires() {
        loseMajority();
        String old = clusterId();
        world.stopOperator();
        world.requestRecovery("demo-1", true);
        world.clock.advance(Duration.ofMinutes(16));
        world.restartOperator();
        world.until("the request is removed", this::isRequestRemoved);
        assertThat(clusterId()).isEqualTo(old);
    }

    @Test
    void rejectsRequestWithWrongClusterId() {
        loseMajority();
        world.patch("""
            {"spec":{"recovery":{"acknowledgeDataLoss":"0123456789abcdef","configEpoch":"1","requestedAt":"%s"}}}
            """.formatted(world.clock.instant()));
        world.until("the request is removed", this::isRequestRemoved);
        assertThat(removalReason()).contains("it names cluster 0123456789abcdef");
        assertThat(world.resource().getStatus().recovery()).isNull();
        assertThat(jobs()).isEmpty();
    }

    @Tag("full")
    @Test
    void rejectsSurvivorWithoutDataAndRestartsMembers() {
        loseMajority();
        world.requestRecovery("demo-0", true);
        world.until("the request is removed", this::isRequestRemoved);
        assertThat(removalReason()).contains("the survivor must be demo-1").contains("the volume of demo-0 is empty");
        world.until("all pods", () -> world.podUids().size() == 3 && recovery().phase() == Phase.Abandoned);
    }

    /** Only the user can distinguish a stopped Kubernetes node from an isolated one whose pods still run. */
    @Tag("full")
    @Test
    void waitsForPodsOnUnreachableNodes() {
        createThreeMembers();
        String old = clusterId();
        world.kubelet.powerOff(0);
        world.kubelet.powerOff(1);
        world.until("no quorum", () -> world.has("Available", "False", "QuorumLost"));
        world.requestRecovery("demo-2", true);
        world.untilReconciliations(10);
        assertThat(world.has("Degraded", "True", "NodeUnreachable")).isTrue();
        assertThat(world.condition("Degraded").orElseThrow().getMessage())
                .contains("delete pod demo-0 demo-1 --force --grace-period=0");
        assertThat(world.podUids()).hasSize(3);
        assertThat(world.resource().getStatus().recovery()).isNull();
        world.kubelet.killPod(0);
        world.kubelet.killPod(1);
        world.until("three members", () -> world.isStable(3) && isRequestRemoved());
        assertThat(clusterId()).isEqualTo(old);
    }

    /** The members do not start, but their volumes are intact. */
    @Test
    void restartsClusterWithIntactVolumes() {
        createThreeMembers();
        String old = clusterId();
        world.nodes.failing = true;
        world.kubelet.killPod(0);
        world.kubelet.killPod(1);
        world.kubelet.killPod(2);
        world.until("no quorum", () -> world.has("Available", "False", "QuorumLost"));
        world.requestRecovery("demo-1", true);
        world.until("the request is removed", this::isRequestRemoved);
        assertThat(removalReason()).contains("the volumes of a majority of the members are intact");
        world.nodes.failing = false;
        world.until("pods", () -> world.podUids().size() == 3);
        world.kubelet.killPod(0);
        world.kubelet.killPod(1);
        world.kubelet.killPod(2);
        world.until("three members", () -> world.isStable(3));
        assertThat(clusterId()).isEqualTo(old);
    }

    @Test
    void stopsCopyAndMakesItAClusterOfItsOwn() {
        createThreeMembers();
        String original = clusterId();
        var claims = world.client.persistentVolumeClaims().inNamespace(world.namespace);
        claims.resources()
                .forEach(copy -> copy.edit(claim -> {
                    claim.getMetadata().getAnnotations().put("paxoskv.dev/namespace", "production");
                    return claim;
                }));
        world.until("no pods", () -> world.podUids().isEmpty());
        world.deleteWithOwnedObjects();
        world.apply(OperatorHarness.THREE);
        world.until("the reason CopiedClaim", () -> world.has("Degraded", "True", "CopiedClaim"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage()).contains(original, "configEpoch \"0\"");
        world.patch("""
            {"spec":{"recovery":{"acknowledgeDataLoss":"%s","configEpoch":"0","requestedAt":"%s"}}}
            """.formatted(original, world.clock.instant()));
        world.deleteOtherVolumes();
        world.until("three members", () -> world.isStable(3));
        assertThat(clusterId()).isNotEqualTo(original);
        assertThat(world.jobs.commands.getLast())
                .containsSequence("--peer", recovery().survivor() + ".demo-peers." + world.namespace + ".svc:3000");
        assertThat(world.jobs.pods.getLast().getContainers().getFirst().getEnv())
                .contains(new EnvVar("PAXOSKV_REPLACES", "none", null));
    }
}
