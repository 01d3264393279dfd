package dev.paxoskv.operator.takeover;

import dev.paxoskv.client.internal.wire.FollowProgress;
import dev.paxoskv.operator.Rejection;
import dev.paxoskv.operator.api.v1alpha1.CutoverSpec;
import dev.paxoskv.operator.api.v1alpha1.FollowStatus;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.dependent.EtcdAccess;
import dev.paxoskv.operator.dependent.ForeignObjectException;
import dev.paxoskv.operator.job.CommandJob;
import dev.paxoskv.operator.job.JobProgress;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.takeover.Step.Change;
import dev.paxoskv.operator.takeover.Step.Delete;
import dev.paxoskv.operator.takeover.Step.Start;
import dev.paxoskv.operator.takeover.Step.Wait;
import dev.paxoskv.operator.takeover.TakeoverObservation.Hold;
import dev.paxoskv.operator.takeover.TakeoverObservation.Request;
import dev.paxoskv.operator.takeover.TakeoverObservation.Run;
import dev.paxoskv.operator.takeover.TakeoverObservation.Stage;
import dev.paxoskv.operator.takeover.TakeoverState.Reason;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One reconciliation of a takeover: it observes without caches, decides and acts, until there is something to wait for. A
 * rejected request is a result, so nothing here delays the members.
 *
 * @param members the members, after the planner's action
 * @param events gets a sentence for each change
 */
public record Takeover(
        KubernetesClient client,
        EtcdAccess access,
        Members members,
        PodDefaults defaults,
        Instant now,
        Consumer<String> events) {
    private static final int MOST_STEPS = 10;
    private static final int CONFLICT = 409;

    /** Stands in for the answer of the members, once the status has recorded the end. */
    private static final FollowProgress COMPLETE =
            new FollowProgress("live", 1, 0, false, false, 0, 0, -1, 0, "", List.of());

    /**
     * What a takeover needs to know of the members.
     *
     * @param progress a linearizable read; empty without an answer
     * @param settled whether they are as the spec says
     * @param paused whether the operator must change nothing
     */
    public record Members(Supplier<Optional<FollowProgress>> progress, boolean settled, boolean paused) {}

    /** Takes all steps that are due. */
    public TakeoverState run() {
        if (wasComplete() && access.cluster().releasesEtcd()) {
            List<String> warnings = Objects.requireNonNull(old().follow()).warnings();
            return new TakeoverState(
                    Reason.CutoverComplete,
                    "the cluster has replaced etcd, and the operator leaves etcd's objects alone",
                    new FollowStatus(true, false, null, null, null, warnings),
                    false);
        }
        try {
            for (int step = 0; step < MOST_STEPS; step++) {
                Optional<TakeoverState> state = step();
                if (state.isPresent()) {
                    return state.get();
                }
            }
            return unchanged(
                    Reason.TakeoverBlocked,
                    "something keeps changing etcd's objects: suspend the tool that manages them");
        } catch (KubernetesClientException | ForeignObjectException | EtcdChanges.BlockedException e) {
            return unchanged(Reason.TakeoverBlocked, Rejection.text(e));
        }
    }

    private PaxosKVClusterStatus old() {
        return Objects.requireNonNullElse(access.cluster().getStatus(), PaxosKVClusterStatus.NONE);
    }

    private boolean wasComplete() {
        return access.cluster().hasTakenOver();
    }

    private TakeoverState unchanged(Reason reason, String text) {
        FollowStatus status = old().follow();
        return new TakeoverState(
                reason, text, status != null && (status.complete() || status.guarded()) ? status : null, false);
    }

    /** Empty after a change. */
    private Optional<TakeoverState> step() {
        EtcdObjects found = EtcdObjects.read(client, access);
        Map<Task, Job> jobs = jobs();
        String clusterId = old().clusterId();
        FollowProgress progress = members.progress()
                .get()
                .filter(answer -> answer.attempt() > 0 || answer.phase().equals("following"))
                .orElse(wasComplete() ? COMPLETE : null);
        if (progress == null || clusterId == null) {
            return Optional.of(unchanged(
                    Reason.WaitingForMembers,
                    "no member reports a copy of etcd: see the conditions Available and Degraded"
                            + found.lacksClientPort(access.spec().services().getFirst())
                                    .map(text -> "; " + text)
                                    .orElse("")
                            + (Set.of(Hold.MARKED, Hold.RETIRED)
                                            .contains(found.view().hold())
                                    ? "; a cut-over has stopped etcd: if the members are lost,"
                                            + " see \"Go back by hand\" in the manual"
                                    : "")));
        }
        Stage stage = stage(progress);
        EtcdObjects etcd = stage == Stage.COMPLETE ? found.withoutForeignSet() : found;
        TakeoverJobs rendered = new TakeoverJobs(etcd, defaults, progress.attempt());
        Map<Task, Run> runs = new EnumMap<>(Task.class);
        jobs.forEach((task, job) -> runs.put(task, rendered.view(task, job, now)));
        List<String> obstacles = stage == Stage.FOLLOWING ? obstacles(etcd, progress, clusterId) : List.of();
        TakeoverObservation seen = new TakeoverObservation(
                stage,
                progress.attempt() > 0,
                request(clusterId),
                !obstacles.isEmpty(),
                etcd.view(),
                etcd.moved(),
                runs);
        Step step = TakeoverPlanner.decide(seen);
        if (step instanceof Wait wait) {
            Job job = wait.task() == null ? null : jobs.get(wait.task());
            return Optional.of(new TakeoverReport(etcd, progress, seen, obstacles, clusterId)
                    .of(wait, job == null ? "" : JobProgress.read(client, job).text()));
        }
        if (members.paused()) {
            return Optional.of(
                    unchanged(Reason.TakeoverBlocked, "the operator changes nothing: see the condition Paused"));
        }
        perform(step, rendered, jobs);
        return Optional.empty();
    }

    private void perform(Step step, TakeoverJobs rendered, Map<Task, Job> jobs) {
        try {
            switch (step) {
                case Start(Task task) -> start(rendered.render(task));
                case Delete(Task task) -> Deletion.send(client, Objects.requireNonNull(jobs.get(task)), null);
                case Change change ->
                    events.accept(new EtcdChanges(client, rendered.etcd()).apply(change, rendered.attempt()));
                case Wait _ -> {}
            }
        } catch (KubernetesClientException e) {
            // after a conflict, the next step observes again
            if (e.getCode() != CONFLICT) {
                throw e;
            }
        }
    }

    private void start(Job job) {
        Job other = client.resource(job).get();
        if (other != null && !other.hasOwnerReferenceFor(access.cluster())) {
            throw new ForeignObjectException("Job", job.getMetadata().getName());
        }
        client.resource(job).create();
        events.accept("started the job " + job.getMetadata().getName());
    }

    private static Stage stage(FollowProgress progress) {
        if (progress.phase().equals("live")) {
            return progress.holdsLeases() ? Stage.LIVE : Stage.COMPLETE;
        }
        if (progress.phase().equals("following")) {
            return progress.failure().isEmpty() ? Stage.FOLLOWING : Stage.UNUSABLE;
        }
        if (progress.disarmed()) {
            return Stage.DISARMED;
        }
        return progress.finalRevision() == 0 ? Stage.SEALED : Stage.COPIED;
    }

    private Request request(String clusterId) {
        CutoverSpec spec = access.cluster().getSpec().cutover();
        if (spec == null
                || !spec.clusterId().equals(clusterId)
                || access.cluster().isMarkedForDeletion()) {
            return Request.NONE;
        }
        return Boolean.TRUE.equals(spec.dryRun()) ? Request.DRY_RUN : Request.CUTOVER;
    }

    private List<String> obstacles(EtcdObjects etcd, FollowProgress progress, String clusterId) {
        List<String> all = new ArrayList<>(new Obstacles(etcd, progress).all(members.settled()));
        all.addAll(EgressCheck.obstacles(client, etcd));
        if (access.cluster().getSpec().cutover() != null && request(clusterId) == Request.NONE) {
            all.add("spec.cutover.clusterId is not " + clusterId);
        }
        return all;
    }

    private Map<Task, Job> jobs() {
        ObjectMeta cluster = access.cluster().getMetadata();
        Map<Task, Job> jobs = new EnumMap<>(Task.class);
        for (Job job : client.batch()
                .v1()
                .jobs()
                .inNamespace(cluster.getNamespace())
                .withLabel(CommandJob.CLIENT_OF, cluster.getName())
                .list()
                .getItems()) {
            Stream.of(Task.values())
                    .filter(task ->
                            task.job(cluster.getName()).equals(job.getMetadata().getName())
                                    && job.hasOwnerReferenceFor(access.cluster()))
                    .forEach(task -> jobs.put(task, job));
        }
        return jobs;
    }
}
