package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.api.v1alpha1.ArchiveRestoreSpec;
import dev.paxoskv.operator.api.v1alpha1.BackupDestinationSpec;
import dev.paxoskv.operator.api.v1alpha1.RestoreSpec;
import dev.paxoskv.operator.api.v1alpha1.S3Spec;
import dev.paxoskv.operator.job.Access;
import dev.paxoskv.operator.job.CommandJob.Mount;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The volume or bucket with backups or an archive, for a pod that accesses it. */
public final class SnapshotStore {

    /** The name of the volume in the pods. */
    public static final String VOLUME = "backups";

    /** For a command that reads no files. */
    public static final SnapshotStore NONE = new SnapshotStore(null, null, null, true);

    private static final String PATH = "/backups";

    private final @Nullable String claim;
    private final @Nullable S3Spec s3;
    private final @Nullable String encryption;
    private final boolean readOnly;

    private SnapshotStore(@Nullable String claim, @Nullable S3Spec s3, @Nullable String encryption, boolean readOnly) {
        this.claim = claim;
        this.s3 = s3;
        this.encryption = encryption;
        this.readOnly = readOnly;
    }

    /** A store for writing and deleting files. */
    public static SnapshotStore of(BackupDestinationSpec destination) {
        return new SnapshotStore(destination.claimName(), destination.s3(), destination.encryptionSecret(), false);
    }

    /** A store for reading files. */
    public static SnapshotStore of(RestoreSpec restore) {
        return new SnapshotStore(restore.claimName(), restore.s3(), restore.encryptionSecret(), true);
    }

    /** A store for reading an archive. */
    public static SnapshotStore of(ArchiveRestoreSpec restore) {
        return new SnapshotStore(
                restore.source().claimName(),
                restore.source().s3(),
                restore.source().encryptionSecret(),
                true);
    }

    /** The path or URL of a file or directory for commands. Null stands for the top directory. */
    public String location(@Nullable String path) {
        return (s3 == null ? PATH : "s3://" + s3.bucket()) + (path == null ? "" : "/" + path);
    }

    /** Like {@link #location}, but for users, who know a volume by its claim. */
    public String describe(@Nullable String path) {
        return claim == null ? location(path) : claim + ":" + (path == null ? "" : path);
    }

    /** The volumes that the pod mounts. */
    public List<Mount> mounts() {
        return claim == null ? List.of() : List.of(new Mount(VOLUME, claim, PATH, readOnly));
    }

    /** The credentials, variables and keys that the pod needs. */
    public Access access() {
        if (s3 == null) {
            return new Access(null, List.of(), null, null, null, encryption);
        }
        List<EnvVar> environment = new ArrayList<>();
        if (s3.region() != null) {
            environment.add(new EnvVar("AWS_REGION", s3.region(), null));
        }
        if (s3.endpoint() != null) {
            environment.add(new EnvVar("AWS_ENDPOINT_URL_S3", s3.endpoint(), null));
        }
        return new Access(
                null, environment, s3.credentialsSecret(), s3.serviceAccountName(), s3.caSecret(), encryption);
    }
}
