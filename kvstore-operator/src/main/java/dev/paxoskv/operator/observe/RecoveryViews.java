package dev.paxoskv.operator.observe;

import dev.paxoskv.client.internal.wire.CommandWire;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.api.v1alpha1.RecoveryStatus;
import dev.paxoskv.operator.job.JobProgress;
import dev.paxoskv.operator.plan.Memory.RecoveryMemory;
import dev.paxoskv.operator.plan.Memory.Stage;
import dev.paxoskv.operator.plan.VolumeContent;
import dev.paxoskv.operator.plan.VolumeJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts a recovery and its jobs to the types of the planner. */
final class RecoveryViews {

    private RecoveryViews() {}

    static RecoveryMemory of(String cluster, RecoveryStatus recovery, ClusterObjects objects) {
        Stage stage = stage(recovery);
        int survivor = recovery.survivor() == null ? -1 : Names.ordinalOfPod(cluster, recovery.survivor());
        return new RecoveryMemory(
                survivor,
                recovery.oldClusterId(),
                recovery.newClusterId(),
                stage,
                stage == Stage.DONE ? List.of() : jobs(cluster, recovery.newClusterId(), survivor, objects));
    }

    private static Stage stage(RecoveryStatus recovery) {
        return switch (recovery.phase()) {
            case Comparing -> Stage.COMPARING;
            case Converting -> Stage.CONVERTING;
            case Serving -> Stage.SERVING;
            case Completed, Abandoned -> Stage.DONE;
        };
    }

    private static List<VolumeJob> jobs(String cluster, String id, int survivor, ClusterObjects objects) {
        Stream<VolumeJob> readings = IntStream.range(0, PaxosKVClusterSpec.MAX_REPLICAS)
                .boxed()
                .flatMap(ordinal -> objects.job(Names.reading(cluster, id, ordinal)).stream()
                        .map(job -> job(ordinal, false, job, objects)));
        Optional<VolumeJob> conversion =
                objects.job(Names.recovery(cluster, id)).map(job -> job(survivor, true, job, objects));
        return Stream.concat(readings, conversion.stream()).toList();
    }

    private static VolumeJob job(int ordinal, boolean converts, Job job, ClusterObjects objects) {
        JobProgress progress = objects.progressOf(job);
        return switch (progress.end()) {
            case NOT_YET -> new VolumeJob(ordinal, converts, VolumeJob.State.RUNNING, progress.text(), null);
            case FAILED -> new VolumeJob(ordinal, converts, VolumeJob.State.FAILED, progress.text(), null);
            case DONE ->
                new VolumeJob(ordinal, converts, VolumeJob.State.DONE, "", converts ? null : content(progress.text()));
        };
    }

    /** Parses the result that the pod of the job reported; null if it is invalid. */
    static @Nullable VolumeContent content(String message) {
        Optional<CommandWire.Directory> directory = CommandWire.parse(message, CommandWire.Directory.class);
        if (directory.isPresent() && directory.get().empty()) {
            return VolumeContent.EMPTY;
        }
        CommandWire.Content found =
                directory.map(CommandWire.Directory::content).orElse(null);
        if (found == null || found.clusterId().isEmpty() || found.configEpoch() == null || found.lastIndex() == null) {
            return null;
        }
        return new VolumeContent(
                found.clusterId(),
                found.memberId(),
                found.configEpoch(),
                Set.copyOf(found.voters()),
                found.removed(),
                found.rolledBack(),
                found.lastIndex());
    }
}
