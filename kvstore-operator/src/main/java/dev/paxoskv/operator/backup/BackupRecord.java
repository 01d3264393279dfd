package dev.paxoskv.operator.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupStatus;
import dev.paxoskv.operator.api.v1alpha1.Unset;
import dev.paxoskv.operator.backup.BackupObservation.Ended;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The result of a backup in its annotations, which a resource keeps if it comes back without its status and its UID. */
final class BackupRecord {

    /** {@code NAME/UID} of the resource that made the backup. A copy with another name is a new backup. */
    private static final String MAKER = "paxoskv.dev/backup-of";

    private static final String RESULT = "paxoskv.dev/backup-result";

    /** Users can write annotations, so these must not decide what a job runs. */
    private static final List<String> OF_JOBS = List.of("image", "pods", "job");

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private BackupRecord() {}

    /** Whether an earlier resource with this name started the backup. */
    static boolean isRestored(PaxosKVBackup backup) {
        String maker = annotations(backup).getOrDefault(MAKER, "");
        return maker.startsWith(backup.getMetadata().getName() + "/") && !maker.equals(maker(backup));
    }

    /** The recorded status; an empty one if it is unreadable. */
    static PaxosKVBackupStatus read(PaxosKVBackup backup) {
        try {
            JsonNode json = JSON.readTree(annotations(backup).getOrDefault(RESULT, ""));
            if (json.has("completedAt")) {
                var _ = Instant.parse(json.path("completedAt").asText());
            }
            boolean typed = json.path("conditions").valueStream().allMatch(condition -> condition.hasNonNull("type"));
            return json instanceof ObjectNode fields && typed
                    ? JSON.treeToValue(fields.remove(OF_JOBS), PaxosKVBackupStatus.class)
                    : Unset.of(PaxosKVBackupStatus.class);
        } catch (JsonProcessingException | DateTimeParseException unreadable) {
            return Unset.of(PaxosKVBackupStatus.class);
        }
    }

    /** The annotations for a status, if the backup has started or ended and does not have them yet. */
    static Optional<Map<String, String>> update(PaxosKVBackup backup, PaxosKVBackupStatus status) {
        if (isRestored(backup) || (status.file() == null && BackupObserver.ended(status) == Ended.NOT_YET)) {
            return Optional.empty();
        }
        ObjectNode fields = JSON.valueToTree(status);
        return Optional.of(Map.of(
                        MAKER, maker(backup), RESULT, fields.remove(OF_JOBS).toString()))
                .filter(record -> !annotations(backup).entrySet().containsAll(record.entrySet()));
    }

    private static String maker(PaxosKVBackup backup) {
        return backup.getMetadata().getName() + "/" + backup.getMetadata().getUid();
    }

    private static Map<String, String> annotations(PaxosKVBackup backup) {
        return Objects.requireNonNullElse(backup.getMetadata().getAnnotations(), Map.of());
    }
}
