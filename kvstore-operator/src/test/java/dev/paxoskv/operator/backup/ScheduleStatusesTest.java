package dev.paxoskv.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupSchedule;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleStatusesTest {
    @Test
    void anUnreadableBackupIsNotActive() {
        assertThat(statusWithBackup("1Gi")).contains("nightly-1");
        assertThat(statusWithBackup("")).doesNotContain("nightly-1");
    }

    @Test
    void invalidScheduleStalls() {
        assertThat(statusWithBackup("1Gi")).contains("type=Stalled", "edit paxoskvbackupschedule");
    }

    private static String statusWithBackup(String memory) {
        PaxosKVBackup backup = new KubernetesSerialization().unmarshal("""
                {"metadata": {"name": "nightly-1"}, "spec": {"resources": {"limits": {"memory": "%s"}}}}
                """.formatted(memory), PaxosKVBackup.class);
        PaxosKVBackupSchedule schedule = new PaxosKVBackupSchedule();
        schedule.getMetadata().setGeneration(1L);
        return new ScheduleStatuses(schedule, List.of(backup), Instant.EPOCH)
                .unreadable("InvalidSchedule", "why")
                .toString();
    }
}
