package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.SimKube.Claim;
import dev.paxoskv.operator.plan.SimPaxos.Disk;
import dev.paxoskv.operator.plan.SimPaxos.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Simulates the jobs of recoveries, and their {@code paxoskv} commands. A job fails if a node uses its volume. */
final class SimRecovery {

    /** A job. */
    private static final class Job {
        final int ordinal;
        final boolean converts;
        final String oldId;
        int ticks;
        VolumeJob view;

        Job(int ordinal, boolean converts, String oldId, int ticks) {
            this.ordinal = ordinal;
            this.converts = converts;
            this.oldId = oldId;
            this.ticks = ticks;
            this.view = new VolumeJob(ordinal, converts, VolumeJob.State.RUNNING, "", null);
        }

        void end(VolumeJob.State state, @Nullable VolumeContent content) {
            view = new VolumeJob(ordinal, converts, state, "", content);
        }
    }

    private final SimWorld world;
    /** The jobs by the id of the new cluster. Jobs that read a volume have its ordinal as a suffix. */
    private final Map<String, Job> jobs = new TreeMap<>();

    SimRecovery(SimWorld world) {
        this.world = world;
    }

    void read(int ordinal, String newId) {
        Job _ = jobs.putIfAbsent(newId + "/" + ordinal, new Job(ordinal, false, "", 1 + world.random.nextInt(3)));
    }

    void convert(int ordinal, String oldId, String newId) {
        Job _ = jobs.putIfAbsent(newId, new Job(ordinal, true, oldId, 1 + world.random.nextInt(3)));
    }

    void delete(String newId) {
        jobs.keySet().removeIf(name -> name.startsWith(newId));
    }

    /** Deletes the failed jobs, as users do after they fixed the cause. Returns false if no job failed. */
    boolean deleteFailed() {
        return jobs.values().removeIf(job -> job.view.state() == VolumeJob.State.FAILED);
    }

    List<VolumeJob> view(String newId) {
        List<VolumeJob> views = new ArrayList<>();
        jobs.forEach((name, job) -> {
            if (name.startsWith(newId)) {
                views.add(job.view);
            }
        });
        return views;
    }

    /** Completes running jobs, and deletes old finished ones, as Kubernetes does. */
    void tick() {
        jobs.values().removeIf(job -> --job.ticks < -50);
        jobs.forEach((name, job) -> {
            if (job.ticks <= 0 && job.view.state() == VolumeJob.State.RUNNING) {
                end(job, name.replaceFirst("/.*", ""));
            }
        });
    }

    private void end(Job job, String newId) {
        Claim claim = world.kube.claims.get(job.ordinal);
        if (claim == null || claim.nodeGone || world.kube.isUsed(claim)) {
            job.end(VolumeJob.State.FAILED, null);
        } else if (job.converts) {
            job.end(convert(claim.disk, job, newId) ? VolumeJob.State.DONE : VolumeJob.State.FAILED, null);
        } else {
            job.end(VolumeJob.State.DONE, content(claim.disk));
        }
    }

    private boolean convert(Disk disk, Job job, String newId) {
        if (job.oldId.equals(disk.clusterId)) {
            world.clusters.put(newId, new SimPaxos(newId, new Member(disk.memberId, job.ordinal, disk, true)));
        }
        return newId.equals(disk.clusterId);
    }

    private VolumeContent content(Disk disk) {
        if (disk.clusterId == null) {
            return VolumeContent.EMPTY;
        }
        SimPaxos cluster = world.clusters.get(disk.clusterId);
        if (cluster == null) {
            return new VolumeContent(
                    disk.clusterId, disk.memberId, 1, Set.of(disk.memberId), false, false, disk.durable);
        }
        Set<String> voters = cluster.members.values().stream()
                .filter(member -> member.voter)
                .map(member -> member.id)
                .collect(Collectors.toSet());
        return new VolumeContent(
                Objects.requireNonNull(disk.clusterId),
                disk.memberId,
                cluster.epoch,
                voters,
                cluster.removed.contains(disk.memberId),
                false,
                disk.durable);
    }
}
