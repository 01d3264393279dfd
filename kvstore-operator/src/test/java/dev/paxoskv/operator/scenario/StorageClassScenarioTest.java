package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.Names;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the objects during a change of the storage class. The planner's tests cover its decisions. */
@Tag("ci")
class StorageClassScenarioTest {

    private static List<PersistentVolumeClaim> claims(OperatorHarness<SimulatedNodes> world) {
        return world.client
                .persistentVolumeClaims()
                .inNamespace(world.namespace)
                .list()
                .getItems();
    }

    private static void bindRetainedVolume(OperatorHarness<SimulatedNodes> world, PersistentVolumeClaim claim) {
        String volume = "pvc-" + claim.getMetadata().getUid();
        world.client
                .resource(new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName(volume)
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .withCapacity(claim.getSpec().getResources().getRequests())
                        .withNewHostPath("/data", null)
                        .withPersistentVolumeReclaimPolicy("Retain")
                        .endSpec()
                        .build())
                .create();
        world.client
                .persistentVolumeClaims()
                .inNamespace(world.namespace)
                .withName(claim.getMetadata().getName())
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"volumeName\":\"" + volume + "\"}}");
    }

    /** Older operators recorded no class on their claims. */
    @Test
    void movesClaimsWithAndWithoutRecordedClass() {
        try (OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated()) {
            world.apply(OperatorHarness.THREE);
            world.until("three members", () -> world.isStable(3));
            world.client
                    .resource(claims(world).getFirst())
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\":{\"annotations\":{\"" + Names.STORAGE_CLASS + "\":null}}}");

            world.patch("{\"spec\":{\"storage\":{\"storageClassName\":\"fast\"}}}");
            world.until("the stop", () -> world.has("Stalled", "True", "StorageClassStalled"));
            assertThat(world.nodes.voters()).containsExactlyInAnyOrder(0, 1, 2);
            claims(world).forEach(claim -> bindRetainedVolume(world, claim));
            world.until(
                    "the new class",
                    () -> claims(world).stream()
                                    .allMatch(claim ->
                                            "fast".equals(claim.getSpec().getStorageClassName()))
                            && world.isStable(3));

            assertThat(claims(world))
                    .hasSize(3)
                    .allSatisfy(claim -> assertThat(claim.getMetadata().getAnnotations())
                            .containsEntry(Names.STORAGE_CLASS, "fast"));
            assertThat(world.nodes.voters()).containsExactlyInAnyOrder(0, 1, 2);
        }
    }
}
