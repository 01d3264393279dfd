package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.operator.api.v1alpha1.MemberStatus;
import dev.paxoskv.operator.tls.OtherIssuer;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests problems that only the user can solve, from their report to their end. */
@Tag("ci")
class StallsScenarioTest {
    private static final String ONE = OperatorHarness.THREE.replace("replicas: 3", "replicas: 1");
    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    private String message(String type) {
        return world.condition(type).map(Condition::getMessage).orElse("");
    }

    private String untilStalled(String reason) {
        world.until(reason, () -> world.has("Stalled", "True", reason));
        return message("Stalled");
    }

    private void pass(Duration time) {
        world.untilReconciliations(3);
        world.clock.advance(time);
    }

    private PersistentVolumeClaim claim() {
        return Objects.requireNonNull(world.kubelet.claimOf("demo-2"));
    }

    private void rejectPodsOf(HasMetadata owner) {
        var _ = world.client
                .resource("""
    apiVersion: v1
    kind: Event
    metadata: {name: rejection}
    involvedObject: {kind: %s, name: %s, namespace: %s, uid: "%s"}
    type: Warning
    reason: FailedCreate
    message: exceeded quota
    """.formatted(
                                owner.getKind(),
                                owner.getMetadata().getName(),
                                world.namespace,
                                owner.getMetadata().getUid()))
                .inNamespace(world.namespace)
                .create();
    }

    @Test
    void keepsTheVolumeOfAMemberThatIsOutUntilTheUserDeletesIt() {
        world.apply(OperatorHarness.THREE);
        world.until("three members", () -> world.isStable(3));
        String member = world.memberId(2);
        String volume = claim().getMetadata().getUid();
        world.nodes.excluded.put(member, "diverged");
        world.until("the mark", () -> claim().getMetadata().getAnnotations().containsKey("paxoskv.dev/excluded"));
        world.nodes.excluded.clear();
        world.until("no mark", () -> !claim().getMetadata().getAnnotations().containsKey("paxoskv.dev/excluded"));

        world.nodes.excluded.put(member, "rolled_back");
        assertThat(untilStalled("MemberExcluded")).contains("demo-2 is excluded");
        world.patch("{\"metadata\":{\"annotations\":{\"paxoskv.dev/replace\":\"" + member + "\"}}}");
        world.until("the removal", () -> world.nodes.voters().size() == 2);
        world.restartOperator();
        world.untilReconciliations(5);
        assertThat(claim().getMetadata().getUid()).isEqualTo(volume);
        assertThat(claim().isMarkedForDeletion()).isFalse();
        assertThat(untilStalled("MemberExcluded")).contains("rolled_back", "delete pvc data-demo-2");
        assertThat(message("Degraded")).contains("rolled_back", "delete pvc data-demo-2");
        assertThat(world.resource().getStatus().members())
                .extracting(MemberStatus::excluded)
                .containsExactly(null, null, "rolled_back");

        var _ = world.client.resource(claim()).delete();
        world.until("three members", () -> world.isStable(3));
        assertThat(world.condition("Stalled")).isEmpty();
    }

    @Test
    void rolloutNamesWhatRejectsItsPod() {
        assumeTrue(world.mock != null, "this test rejects the pods itself");
        world.apply(OperatorHarness.THREE);
        world.until("three members", () -> world.isStable(3));
        SimulatedControllers controllers = Objects.requireNonNull(world.controllers);
        controllers.rejectsPods = true;
        rejectPodsOf(world.client
                .apps()
                .statefulSets()
                .inNamespace(world.namespace)
                .withName("demo")
                .get());
        world.patch("{\"spec\":{\"version\":\"1.1.0\"}}");
        world.until("a restart", () -> world.podUids().size() == 2);
        pass(Duration.ofMinutes(1));
        world.until("the cause", () -> world.has("Degraded", "True", "PodMissing"));
        assertThat(world.condition("Stalled")).isEmpty();
        pass(Duration.ofMinutes(10));
        assertThat(untilStalled("RolloutStalled")).contains("demo-2", "FailedCreate: exceeded quota", "kubectl");
        assertThat(world.hasMetricOf("Stalled")).isTrue();

        Objects.requireNonNull(world.mock).reject("GET .*/events.*", "events is forbidden", "");
        world.until("the missing permission", () -> message("Stalled").contains("events is forbidden"));
        controllers.rejectsPods = false;
        world.until("the end of the stall", () -> world.condition("Stalled").isEmpty());
        assertThat(world.hasMetricOf("Stalled")).isFalse();
    }

    @Test
    void restoreNamesWhatRejectsThePodOfItsJob() {
        assumeTrue(world.mock != null, "only the simulated controller creates no pod without the claim");
        world.apply(ONE + "bootstrap: {restore: {claimName: missing, path: one.snapshot}}");
        Resource<Job> job =
                world.client.batch().v1().jobs().inNamespace(world.namespace).withName("demo-restore");
        world.until("the job", () -> job.get() != null);
        rejectPodsOf(job.get());
        world.until("the cause", () -> message("Progressing").contains("exceeded quota"));
        assertThat(world.condition("Stalled")).isEmpty();
        pass(Duration.ofMinutes(11));
        assertThat(untilStalled("JobNotStarted")).contains("exceeded quota", "describe job demo-restore");
    }

    @Test
    void expiredAuthorityIsReportedAndReplacedAtOnce() {
        String hosts = "*.demo-peers." + world.namespace + ".svc";
        world.createSecret("old", new OtherIssuer("old", Duration.ofHours(1)).secret(hosts));
        world.apply(ONE + "tls: {mode: Secret, secretName: old}");
        world.until("a member", () -> world.isStable(1));
        world.clock.advance(Duration.ofHours(2));
        assertThat(untilStalled("CertificateExpired")).contains("CN=old", "describe secret old");
        assertThat(world.condition("Ready").orElseThrow().getStatus()).isEqualTo("False");

        world.createSecret("new", new OtherIssuer("new").secret(hosts));
        world.patch("{\"spec\":{\"tls\":{\"secretName\":\"new\"}}}");
        world.until("a member", () -> world.isStable(1));
        assertThat(world.condition("Stalled")).isEmpty();
    }
}
