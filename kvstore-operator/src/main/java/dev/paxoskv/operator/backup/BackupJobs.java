package dev.paxoskv.operator.backup;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.BackupDestinationSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.dependent.SnapshotStore;
import dev.paxoskv.operator.job.Access;
import dev.paxoskv.operator.job.CommandJob;
import dev.paxoskv.operator.job.CommandPod;
import dev.paxoskv.operator.job.NetworkWait;
import dev.paxoskv.operator.job.Runner;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The jobs of one backup, and the name of its file. The name depends only on the resource. */
public final class BackupJobs {

    /** The name of the volume in the pods. */
    public static final String VOLUME = SnapshotStore.VOLUME;

    private static final String STALL_SECONDS = "60";

    /**
     * The retention time of a finished job in Kubernetes, in case the operator does not run. The operator needs its
     * result.
     */
    private static final int KEPT_SECONDS = 24 * 3600;

    private static final long DELETION_SECONDS = 600;
    private static final int UID_DIGITS = 8;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private final PaxosKVBackup backup;
    private final String name;
    private final String cluster;
    private final BackupDestinationSpec destination;
    private final SnapshotStore store;

    public BackupJobs(PaxosKVBackup backup) {
        this.backup = backup;
        this.name = backup.getMetadata().getName();
        this.cluster = backup.getSpec().clusterName();
        this.destination = backup.getSpec().destination();
        this.store = SnapshotStore.of(destination);
    }

    /** The path of the file on the volume. It contains part of the UID, so recreated resources have different files. */
    public String file() {
        String uid = backup.getMetadata().getUid();
        String file =
                cluster + "-" + TIME.format(Instant.parse(backup.getMetadata().getCreationTimestamp())) + "-"
                        + uid.substring(Math.max(0, uid.length() - UID_DIGITS)) + ".snapshot";
        return destination.directory() == null ? file : destination.directory() + "/" + file;
    }

    /** The name of the job that writes the file. */
    public String saveName() {
        return name + "-save";
    }

    /** The name of the job that deletes the file. */
    public String deleteName() {
        return name + "-delete";
    }

    /**
     * The job that writes the file. It replaces an existing file, because an earlier attempt may have written one.
     *
     * @param tls whether the members accept TLS
     */
    Job save(Runner runner, boolean tls, long seconds) {
        List<String> command = new ArrayList<>(List.of(
                "snapshot",
                "save",
                store.location(file()),
                "--endpoints",
                CommandPod.endpoint(cluster, tls),
                "--timeout",
                STALL_SECONDS,
                "--parents",
                "--force",
                "--verify",
                "-o",
                "json",
                "--result-file",
                CommandJob.RESULT_FILE));
        if (tls) {
            command.addAll(Access.LOGIN_OPTIONS);
        }
        Access access = tls ? store.access().withLogin(Names.rootTls(cluster)) : store.access();
        return NetworkWait.before(job(saveName(), "backup", runner, access, command, seconds), cluster, tls);
    }

    Job delete(Runner runner) {
        return job(
                deleteName(),
                "backup-deletion",
                runner,
                store.access().withoutEncryption(),
                List.of("snapshot", "delete", store.location(file())),
                DELETION_SECONDS);
    }

    private Job job(
            String jobName, String component, Runner runner, Access access, List<String> command, long seconds) {
        return new CommandJob(
                        jobName,
                        backup.getMetadata().getNamespace(),
                        component,
                        cluster,
                        owner(),
                        runner,
                        resources(),
                        command,
                        store.mounts(),
                        access,
                        seconds,
                        KEPT_SECONDS,
                        false)
                .build();
    }

    private OwnerReference owner() {
        return new OwnerReferenceBuilder()
                .withApiVersion(backup.getApiVersion())
                .withKind(backup.getKind())
                .withName(name)
                .withUid(backup.getMetadata().getUid())
                .withController(true)
                .build();
    }

    private ResourceRequirements resources() {
        return backup.getSpec().resources() != null
                ? backup.getSpec().resources()
                : new ResourceRequirementsBuilder()
                        .withRequests(Map.of("cpu", new Quantity("100m"), "memory", new Quantity("256Mi")))
                        .withLimits(Map.of("memory", new Quantity("256Mi")))
                        .build();
    }
}
