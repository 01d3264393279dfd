package dev.paxoskv.operator.scenario;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.AdminWire.ClassRule;
import dev.paxoskv.client.internal.wire.ArchiverStatus;
import dev.paxoskv.client.internal.wire.FollowProgress;
import dev.paxoskv.client.internal.wire.MemberWire.NewMember;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.operator.admin.Answers;
import dev.paxoskv.operator.admin.ClusterTrust;
import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import dev.paxoskv.operator.admin.NodeUsers;
import dev.paxoskv.operator.plan.SimPaxos;
import dev.paxoskv.operator.plan.SimPaxos.Disk;
import dev.paxoskv.operator.plan.TlsStage;
import dev.paxoskv.operator.scenario.NodeRuntime.JobEnd;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Simulates nodes with the rules of {@link SimPaxos}. */
final class SimulatedNodes implements NodeAdmin, NodeRuntime {

    /** The suffix of image tags that cannot be pulled. */
    static final String BROKEN = "-broken";

    /** The disks of running nodes, by the addresses of their pods. */
    private final Map<String, Disk> running = new HashMap<>();

    /** The connections that each node accepts, by the address of its pod. */
    private final Map<String, TlsStage> stages = new HashMap<>();

    private final Map<Disk, String> versions = new HashMap<>();
    private final Map<String, Disk> disks = new HashMap<>();
    private final Set<String> broken = new HashSet<>();

    /** Whether the operator cannot reach the nodes. Clients and members still reach them. */
    volatile boolean hidden;

    /** What archivers report; null if they do not answer. */
    volatile @Nullable ArchiverStatus archiver;

    final SimulatedUsers users = new SimulatedUsers();
    final Map<String, ClassRule> classes = new ConcurrentHashMap<>();

    /** By the addresses of the pods. */
    final Map<String, Placed> placements = new ConcurrentHashMap<>();

    volatile boolean acceptsPlacements = true;

    /** Whether new nodes fail to start. */
    volatile boolean failing;

    /** Whether the cluster has users, so that it rejects requests without a login. */
    volatile boolean authenticates;

    /** Why members are out, by their ids. */
    final Map<String, String> excluded = new ConcurrentHashMap<>();

    private int started;
    private @Nullable SimPaxos cluster;
    int formed;

    @Override
    public Optional<ArchiverStatus> archiver(String host) {
        return Optional.ofNullable(archiver);
    }

    @Override
    public NodeAdmin admin() {
        return this;
    }

    /** Lets all nodes report this version until they restart. */
    synchronized void report(String version) {
        versions.replaceAll((_, _) -> version);
    }

    @Override
    public synchronized String start(Pod pod, String volume) {
        String host = "10.0.0." + ++started;
        Disk disk = disks.computeIfAbsent(volume, _ -> new Disk(HexFormat.of().toHexDigits((long) started)));
        String image = pod.getSpec().getContainers().getFirst().getImage();
        if (failing || image.endsWith(BROKEN)) {
            broken.add(host);
            return host;
        }
        running.put(host, disk);
        stages.put(host, TlsStage.of(pod.getMetadata().getAnnotations().get("paxoskv.dev/tls")));
        versions.put(disk, image.substring(image.indexOf(':') + 1));
        return host;
    }

    private @Nullable String exclusionOf(Disk disk) {
        return cluster != null && cluster.removed.contains(disk.memberId) ? "removed" : excluded.get(disk.memberId);
    }

    private boolean answers(NodeAddress address) {
        return stages.get(address.host()) != (address.trust() == null ? TlsStage.REQUIRED : TlsStage.OFF)
                && (!authenticates || isRoot(address.trust()));
    }

    /** Whether the operator may administer a node. With TLS, this always requires a login. */
    private boolean mayAdminister(NodeAddress address) {
        return stages.get(address.host()) == TlsStage.OFF || isRoot(address.trust());
    }

    /** Whether the operator has a certificate of the user root, from an authority that the members trust. */
    private static boolean isRoot(@Nullable ClusterTrust trust) {
        if (trust == null || trust.login() == null) {
            return false;
        }
        X509Certificate login = trust.login().certificate();
        return login.getSubjectX500Principal().getName().equals("CN=root")
                && AnyCertificate.read(trust.authorities()).stream()
                        .anyMatch(authority -> AnyCertificate.isIssuedBy(login, authority));
    }

    /** Whether all members can connect. Members without TLS cannot connect to those that require it. */
    synchronized boolean areAllConnected() {
        List<TlsStage> used = running.keySet().stream().map(stages::get).toList();
        return !used.contains(TlsStage.OFF) || !used.contains(TlsStage.REQUIRED);
    }

    @Override
    public Optional<List<ClassRule>> classes(NodeAddress node) {
        return Optional.of(List.copyOf(classes.values()));
    }

    @Override
    public Reply setClass(NodeAddress node, ClassRule rule) {
        if (rule.users().contains("")) {
            return Reply.rejected("invalid_class: a user has no name");
        }
        classes.put(rule.name(), rule);
        return Reply.DONE;
    }

    @Override
    public Reply removeClass(NodeAddress node, String name) {
        classes.remove(name);
        return Reply.DONE;
    }

    @Override
    public Reply place(NodeAddress node, String memberId, Placed placement) {
        if (!acceptsPlacements) {
            return Reply.rejected("the placement was rejected");
        }
        placements.put(node.host(), placement);
        return Reply.DONE;
    }

    @Override
    public NodeUsers users() {
        return users;
    }

    @Override
    public synchronized void stop(String host) {
        running.remove(host);
    }

    @Override
    public synchronized boolean isMounted(String volume) {
        return false;
    }

    @Override
    public synchronized @Nullable String trouble(String host) {
        return broken.contains(host) ? "ImagePullBackOff" : null;
    }

    @Override
    public synchronized void wipe(String volume) {
        disks.remove(volume);
    }

    /** Replaces the data on a volume with that of another cluster. */
    synchronized void fill(String volume, String clusterId) {
        Disk disk = new Disk("00000000000000ff");
        disk.clusterId = clusterId;
        disks.put(volume, disk);
    }

    @Override
    public synchronized void tick() {
        if (cluster != null) {
            cluster.running.clear();
            cluster.running.addAll(running.values());
            cluster.running.removeIf(disk -> excluded.containsKey(disk.memberId));
            cluster.tick(false);
        }
    }

    @Override
    public synchronized boolean isReady(String host) {
        Disk disk = running.get(host);
        SimPaxos now = cluster;
        if (disk == null || now == null || now.leader == null || !now.isLive()) {
            return false;
        }
        SimPaxos.Member member = now.members.get(disk.memberId);
        return member != null && member.voter && now.runs(member);
    }

    private static List<String> arguments(Job job) {
        return job.getSpec().getTemplate().getSpec().getContainers().getFirst().getArgs();
    }

    /** Simulates the commands for recovery and restore. They are idempotent. */
    @Override
    public synchronized Optional<JobEnd> execute(Job job, Map<String, String> claims) {
        List<String> args = arguments(job);
        if (args.contains("restore")) {
            restored(Objects.requireNonNull(claims.get("data")), args.get(args.indexOf("--cluster-id") + 1));
            boolean reports = job.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
                    .anyMatch(variable -> variable.getName().equals("PAXOSKV_RESULT_FILE"));
            String result = "{\"keys\":\"12\",\"revision\":\"34\",\"from_cluster_id\":\"00000000000000c1\"}";
            return Optional.of(new JobEnd(true, reports ? result : ""));
        }
        if (!args.contains("recover")) {
            return Optional.empty();
        }
        Disk disk = disks.get(claims.get("data"));
        return Optional.of(
                args.contains("--dry-run")
                        ? new JobEnd(true, content(disk))
                        : new JobEnd(
                                disk != null
                                        && recover(
                                                disk,
                                                args.get(args.indexOf("--acknowledge-data-loss") + 1),
                                                args.get(args.indexOf("--cluster-id") + 1)),
                                ""));
    }

    private String content(@Nullable Disk disk) {
        SimPaxos now = cluster;
        if (disk == null || disk.clusterId == null || now == null) {
            return "{\"empty\":true}";
        }
        String voters = now.members.values().stream()
                .filter(member -> member.voter)
                .map(member -> '"' + member.id + '"')
                .collect(Collectors.joining(","));
        return """
            {"empty":false,"cluster_id":"%s","member_id":"%s","config_epoch":"%d","voters":[%s],"removed":%b,\
            "commit_index":"1","last_index":"%d"}
            """.formatted(
                disk.clusterId, disk.memberId, now.epoch, voters, now.removed.contains(disk.memberId), disk.durable);
    }

    /** Converts the disk to a new cluster. Does nothing if this has already happened. */
    private boolean recover(Disk disk, String oldId, String newId) {
        if (oldId.equals(disk.clusterId)) {
            int ordinal = Objects.requireNonNull(
                            Objects.requireNonNull(cluster).members.get(disk.memberId))
                    .ordinal;
            cluster = new SimPaxos(newId, new SimPaxos.Member(disk.memberId, ordinal, disk, true));
        }
        return newId.equals(disk.clusterId);
    }

    @Override
    public void close() {
        // This class starts no processes.
    }

    synchronized List<Integer> voters() {
        SimPaxos now = cluster;
        return now == null
                ? List.of()
                : now.members.values().stream()
                        .filter(member -> member.voter)
                        .map(member -> member.ordinal)
                        .sorted()
                        .toList();
    }

    synchronized @Nullable String leader() {
        return cluster == null ? null : cluster.leader;
    }

    @Override
    public synchronized Map<NodeAddress, AdminWire.Status> statuses(List<NodeAddress> addresses) {
        Map<NodeAddress, AdminWire.Status> statuses = new HashMap<>();
        for (NodeAddress address : addresses) {
            Disk disk = running.get(address.host());
            if (disk != null && !hidden && answers(address)) {
                statuses.put(
                        address,
                        Answers.status(
                                disk.memberId,
                                disk.clusterId,
                                isReady(address.host()),
                                disk.durable,
                                Objects.requireNonNullElse(versions.get(disk), ""),
                                17,
                                placements.getOrDefault(address.host(), Placed.NOWHERE),
                                exclusionOf(disk)));
            }
        }
        return statuses;
    }

    @Override
    public synchronized Optional<Cluster> confirmed(NodeAddress address) {
        SimPaxos now = cluster;
        if (now == null || hidden || !isReady(address.host()) || !answers(address)) {
            return Optional.empty();
        }
        List<MemberInfo> members = new ArrayList<>();
        now.members
                .values()
                .forEach(member -> members.add(
                        Answers.member(member.id, "demo-" + member.ordinal, member.voter, now.caughtUp(member), 0)));
        SimPaxos.Member leader = Objects.requireNonNull(now.members.get(now.leader));
        return Optional.of(Answers.cluster(
                now.id,
                leader.id,
                new Cluster.Leader(leader.id, "demo-" + leader.ordinal),
                new MemberList(now.epoch, now.isSettled(), members, List.copyOf(now.removed))));
    }

    @Override
    public synchronized Reply bootstrap(NodeAddress address, String clusterId, String memberId) {
        Disk disk = running.get(address.host());
        if (!mayAdminister(address)) {
            return Reply.rejected("permission_denied");
        }
        if (disk == null || !disk.memberId.equals(memberId) || disk.clusterId != null) {
            return Reply.rejected("not this member, or not empty");
        }
        formed++;
        cluster = new SimPaxos(clusterId, new SimPaxos.Member(memberId, 0, disk, true));
        return Reply.DONE;
    }

    /** Creates the cluster on the disk. Does nothing if this has already happened. */
    private void restored(String volume, String clusterId) {
        Disk disk = disks.computeIfAbsent(volume, _ -> new Disk(HexFormat.of().toHexDigits((long) ++started)));
        if (disk.clusterId == null) {
            formed++;
            cluster = new SimPaxos(clusterId, new SimPaxos.Member(disk.memberId, 0, disk, true));
        }
    }

    @Override
    public synchronized Reply addLearner(NodeAddress address, long expectedEpoch, NewMember member) {
        int ordinal = Integer.parseInt(member.name().substring("demo-".length()));
        Optional<Disk> disk = running.values().stream()
                .filter(any -> any.memberId.equals(member.memberId()))
                .findFirst();
        return disk.isEmpty()
                ? Reply.rejected("the node does not answer")
                : change(address, now -> now.addLearner(expectedEpoch, member.memberId(), ordinal, disk.get()));
    }

    @Override
    public synchronized Reply promote(NodeAddress address, long expectedEpoch, String memberId) {
        return change(address, now -> now.promote(expectedEpoch, memberId));
    }

    @Override
    public synchronized Reply remove(NodeAddress address, long expectedEpoch, String memberId) {
        return change(address, now -> now.remove(expectedEpoch, memberId));
    }

    @Override
    public synchronized Reply transferLeader(NodeAddress address, String memberId) {
        return change(address, now -> now.transfer(memberId));
    }

    private Reply change(NodeAddress address, Function<SimPaxos, @Nullable String> request) {
        if (!mayAdminister(address)) {
            return Reply.rejected("permission_denied");
        }
        SimPaxos now = cluster;
        String rejection = now == null ? "no cluster" : request.apply(now);
        return rejection == null ? Reply.DONE : Reply.rejected(rejection);
    }

    @Override
    public Optional<FollowProgress> follow(NodeAddress node) {
        return Optional.ofNullable(following);
    }

    /** What the members report of their copy of an etcd. */
    volatile @Nullable FollowProgress following;
}
