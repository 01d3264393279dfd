package dev.paxoskv.operator.scenario;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupSchedule;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests an edit of the spec during a reconciliation, just before the operator writes the status. */
@Tag("ci")
class LostEditScenarioTest {

    /** The operator does not reconcile an unchanged cluster again within this test. */
    private static final HarnessSettings PATIENT = new HarnessSettings(
            Duration.ofMillis(20), Duration.ofMillis(100), Duration.ofHours(1), Duration.ofSeconds(1));

    private final OperatorHarness<SimulatedNodes> world = new OperatorHarness<>(PATIENT, _ -> new SimulatedNodes());

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void appliesConcurrentEditImmediately() throws JsonProcessingException {
        assumeTrue(world.mock != null, "a test cannot time an edit in a real API server");
        world.apply(OperatorHarness.THREE);
        world.until("three members", () -> world.isStable(3));
        Objects.requireNonNull(world.mock)
                .editBeforeStatus
                .set(new ObjectMapper().readTree("{\"spec\":{\"replicas\":5}}"));
        world.patch("{\"spec\":{\"service\":{\"annotations\":{\"a\":\"b\"}}}}");
        world.until("the later edit", () -> world.isStable(5));
    }

    @Test
    void appliesConcurrentEditOfScheduleImmediately() throws JsonProcessingException {
        assumeTrue(world.mock != null, "a test cannot time an edit in a real API server");
        Objects.requireNonNull(world.mock)
                .editBeforeStatus
                .set(new ObjectMapper().readTree("{\"spec\":{\"suspend\":true}}"));
        world.apply("PaxosKVBackupSchedule", "daily", """
            schedule: "0 0 * * *"
            template:
              clusterName: demo
              destination: {claimName: backups}
            """);
        world.until("the later edit", this::isSuspended);
    }

    private boolean isSuspended() {
        PaxosKVBackupSchedule schedule = world.client
                .resources(PaxosKVBackupSchedule.class)
                .inNamespace(world.namespace)
                .withName("daily")
                .get();
        return schedule.getStatus() != null
                && Objects.requireNonNull(schedule.getStatus().conditions()).stream()
                        .anyMatch(condition -> condition.getReason().equals("Suspended"));
    }
}
