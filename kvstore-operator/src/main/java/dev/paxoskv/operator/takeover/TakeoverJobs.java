package dev.paxoskv.operator.takeover;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.CutoverSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.dependent.EtcdAccess;
import dev.paxoskv.operator.dependent.MemberPod;
import dev.paxoskv.operator.job.Access;
import dev.paxoskv.operator.job.CommandJob;
import dev.paxoskv.operator.job.CommandPod;
import dev.paxoskv.operator.job.JobProgress;
import dev.paxoskv.operator.job.JobProgress.End;
import dev.paxoskv.operator.job.NetworkWait;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.takeover.TakeoverObservation.Run;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the jobs of a takeover. */
record TakeoverJobs(EtcdObjects etcd, PodDefaults defaults, long attempt) {
    /** Annotation of a job: a hash of what it was created from. */
    private static final String INPUT = "paxoskv.dev/input";

    private static final Duration REST = Duration.ofSeconds(10);

    /** In the default five minutes on a lost node, etcd may compact what the follower needs, or stay fenced. */
    private static final long LOST_NODE_SECONDS = 20;

    Job render(Task task) {
        PaxosKVCluster cluster = etcd.access().cluster();
        String name = etcd.cluster();
        MemberPod member = new MemberPod(cluster, defaults);
        Job job = new CommandJob(
                        task.job(name),
                        cluster.getMetadata().getNamespace(),
                        task.component(),
                        name,
                        Names.owner(cluster),
                        member.runner(),
                        member.resources(),
                        command(task),
                        List.of(),
                        Access.NONE.withLogin(Names.rootTls(name)),
                        null,
                        null,
                        false)
                .build();
        etcd.access().mountIn(job);
        job.getMetadata().getAnnotations().put(INPUT, input(task));
        // The follower must also restart while the operator is down.
        job.getSpec().setBackoffLimit(task == Task.FOLLOWER ? Integer.MAX_VALUE : 0);
        PodSpec pod = job.getSpec().getTemplate().getSpec();
        pod.setRestartPolicy(task == Task.FOLLOWER ? "OnFailure" : "Never");
        for (String state : List.of("not-ready", "unreachable")) {
            pod.getTolerations()
                    .addFirst(new Toleration(
                            "NoExecute", "node.kubernetes.io/" + state, "Exists", LOST_NODE_SECONDS, null));
        }
        return switch (task) {
            case FOLLOWER -> job;
            case ABORT -> NetworkWait.byRepeating(job);
            case REHEARSAL, CUTOVER, PROMOTE, COMPLETE -> NetworkWait.before(job, name, true);
        };
    }

    Run view(Task task, Job job, Instant now) {
        End end = JobProgress.of(job, List.of()).end();
        boolean rested = end != End.NOT_YET
                && job.getStatus().getConditions().stream()
                        .map(condition -> condition.getLastTransitionTime())
                        .allMatch(time ->
                                time == null || Instant.parse(time).plus(REST).isBefore(now));
        return new Run(
                end, input(task).equals(job.getMetadata().getAnnotations().get(INPUT)), rested);
    }

    private String input(Task task) {
        MemberPod member = new MemberPod(etcd.access().cluster(), defaults);
        int settings = Objects.hash(
                command(task),
                member.runner(),
                Serialization.asJson(new TreeMap<>(member.resources().getLimits())),
                Serialization.asJson(new TreeMap<>(member.resources().getRequests())));
        return Integer.toHexString(settings) + (task == Task.ABORT ? "-" + attempt : "");
    }

    private List<String> command(Task task) {
        EtcdAccess access = etcd.access();
        String clients = "--client-address=" + access.serviceUrl();
        // The planner starts the last two only when Kubernetes has no pod of etcd.
        List<String> own = switch (task) {
            case FOLLOWER -> List.of("run");
            case ABORT -> List.of("abort");
            case REHEARSAL -> cutover(clients, "--dry-run");
            case CUTOVER -> cutover(clients, "--switch-timeout=5m");
            case PROMOTE ->
                hasFenceHeld()
                        ? List.of("promote", clients, "--assume-stopped", "--assume-fenced")
                        : List.of("promote", clients, "--assume-stopped");
            case COMPLETE -> List.of("complete", "--assume-stopped");
        };
        return Stream.of(
                        List.of("follow"),
                        own,
                        access.options(
                                etcd.hosts().isEmpty()
                                        ? access.serviceUrl()
                                        : urls(host -> access.url(host, etcd.podPort()))),
                        List.of("--endpoints=" + CommandPod.endpoint(etcd.cluster(), true)),
                        Access.LOGIN_OPTIONS)
                .flatMap(List::stream)
                .toList();
    }

    /** A restartable etcd is retired only if the job of the cut-over has outlived its pods. */
    private boolean hasFenceHeld() {
        CutoverSpec request = etcd.access().cluster().getSpec().cutover();
        return etcd.view().restartable() || (request != null && Boolean.TRUE.equals(request.assumeFenced()));
    }

    private List<String> cutover(String clients, String option) {
        List<String> words = new ArrayList<>(List.of("cutover", "--external-switch", clients, option));
        Optional<CutoverSpec> request =
                Optional.ofNullable(etcd.access().cluster().getSpec().cutover());
        request.map(CutoverSpec::maxPause).ifPresent(time -> words.add("--max-pause=" + time));
        request.map(CutoverSpec::metricsPort)
                .ifPresent(port -> words.add("--source-metrics=" + urls(host -> "http://" + host + ":" + port)));
        request.map(CutoverSpec::assumeClientsWork)
                .filter(Boolean::booleanValue)
                .ifPresent(_ -> words.add("--assume-clients-work"));
        return words;
    }

    private String urls(Function<String, String> ofHost) {
        return etcd.hosts().stream().map(ofHost).collect(Collectors.joining(","));
    }
}
