package dev.paxoskv.operator.backup;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupStatus;
import dev.paxoskv.operator.api.v1alpha1.Unset;
import dev.paxoskv.operator.backup.BackupObservation.Ended;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The result of a backup in its annotations, which a resource keeps if it comes back without its status and its UID. */
final class BackupRecord {

    /** {@code NAME/UID} of the resource that made the backup. A copy with another name is a new backup. */
    private static final String MAKER = "paxoskv.dev/backup-of";

    private static final String RESULT = "paxoskv.dev/backup-result";

    private BackupRecord() {}

    /** Whether an earlier resource with this name started the backup. */
    static boolean isRestored(PaxosKVBackup backup) {
        String maker = annotations(backup).getOrDefault(MAKER, "");
        return maker.startsWith(backup.getMetadata().getName() + "/") && !maker.equals(maker(backup));
    }

    /** The recorded status; an empty one if it is unreadable. */
    static PaxosKVBackupStatus read(PaxosKVBackup backup) {
        try {
            PaxosKVBackupStatus status =
                    Serialization.unmarshal(annotations(backup).getOrDefault(RESULT, "{}"), PaxosKVBackupStatus.class);
            // Fail here on what would fail later.
            var _ = BackupObserver.ended(status);
            var _ = Optional.ofNullable(status.completedAt()).map(Instant::parse);
            return withoutJobs(status);
        } catch (RuntimeException unreadable) {
            return Unset.of(PaxosKVBackupStatus.class);
        }
    }

    /** Users can write annotations, so these must not decide what a job runs. */
    private static PaxosKVBackupStatus withoutJobs(PaxosKVBackupStatus status) {
        return new PaxosKVBackupStatus(
                null,
                status.file(),
                status.sizeBytes(),
                status.sha256(),
                status.revision(),
                status.keys(),
                status.clusterId(),
                null,
                null,
                status.startedAt(),
                status.completedAt(),
                null,
                status.conditions());
    }

    /** The annotations for a status, if the backup has started or ended and does not have them yet. */
    static Optional<Map<String, String>> update(PaxosKVBackup backup, PaxosKVBackupStatus status) {
        if (isRestored(backup) || (status.file() == null && BackupObserver.ended(status) == Ended.NOT_YET)) {
            return Optional.empty();
        }
        return Optional.of(Map.of(MAKER, maker(backup), RESULT, Serialization.asJson(withoutJobs(status))))
                .filter(record -> !annotations(backup).entrySet().containsAll(record.entrySet()));
    }

    private static String maker(PaxosKVBackup backup) {
        return backup.getMetadata().getName() + "/" + backup.getMetadata().getUid();
    }

    private static Map<String, String> annotations(PaxosKVBackup backup) {
        return Objects.requireNonNullElse(backup.getMetadata().getAnnotations(), Map.of());
    }
}
