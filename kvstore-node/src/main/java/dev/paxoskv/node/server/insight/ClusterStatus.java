package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reports of all members as one node has collected them, and what follows from them.
 *
 * @param node the collecting node
 * @param members of its newest configuration; none if it has no cluster
 * @param placements what each member has last reported, also if it does not answer now
 * @param following the {@link FollowAlarms}
 */
public record ClusterStatus(
        NodeStatus node, List<Reported> members, Map<MemberId, Placed> placements, List<Alarm> following) {
    /** Reports are not taken at the same moment, so a busy member seems to lag a little. */
    static final long MAX_LAG = 10_000;

    /** Creates the status of a live cluster. */
    public ClusterStatus(NodeStatus node, List<Reported> members, Map<MemberId, Placed> placements) {
        this(node, members, placements, List.of());
    }

    /**
     * A member and its answer.
     *
     * @param status null if there is none; then the error says why
     * @param host null without a status
     */
    public record Reported(
            Member member,
            boolean reachable,
            @Nullable MemberStatus status,
            @Nullable String error,
            Pressure pressure,
            HostReport.@Nullable Received host) {
        public Reported(Member member, boolean reachable, @Nullable MemberStatus status, @Nullable String error) {
            this(member, reachable, status, error, Pressure.NONE, null);
        }
    }

    /** The member that claims to lead with the highest ballot. A member can decline to answer, so then the node's own view counts. */
    public Optional<Reported> leader() {
        return members.stream()
                .filter(each -> each.status() != null && each.status().leads())
                .max(Comparator.comparingLong(each ->
                        each.status() == null ? 0 : each.status().ballot().round()))
                .or(() -> members.stream()
                        .filter(each -> each.reachable()
                                && each.status() == null
                                && each.member().id().equals(node.leader().member()))
                        .findFirst());
    }

    /** The ballot of the leader, else the promise of this node. */
    public Cluster.Ballot ballot() {
        return leader().map(Reported::status)
                .map(MemberStatus::ballot)
                .orElseGet(() -> new Cluster.Ballot(
                        node.promised().round(), node.promised().member().toString()));
    }

    public int voters() {
        return (int) allVoters().count();
    }

    public int reachableVoters() {
        return (int) allVoters().filter(Reported::reachable).count();
    }

    public int quorum() {
        return voters() / 2 + 1;
    }

    /** The highest revision of a member. */
    public long revision() {
        return statuses().mapToLong(MemberStatus::revision).max().orElse(node.revision());
    }

    /** The committed entries that a member has not applied. */
    public long lag(MemberStatus status) {
        return Math.max(0, statuses().mapToLong(MemberStatus::commitIndex).max().orElse(0) - status.appliedIndex());
    }

    /** Whether a member has space, and applies the log in time. */
    public boolean isSound(MemberStatus status) {
        return !isFull(status) && lag(status) <= MAX_LAG;
    }

    /** {@code ok}, {@code degraded} or {@code unavailable}. */
    public String health() {
        List<Alarm> alarms = alarms();
        if (alarms.stream().anyMatch(Alarm::stopsTheCluster)) {
            return "unavailable";
        }
        return alarms.isEmpty() ? "ok" : "degraded";
    }

    /** What is wrong, the worst first. */
    public List<Alarm> alarms() {
        if (node.state() == NodeStatus.State.REMOVED) {
            // the members reject it, which would look like the loss of the quorum
            return List.of(
                    Alarm.critical(
                            "removed",
                            node.name() + " is not a member any more, and does not know the state of the cluster.",
                            "Use one of the members, and stop this node. To add it again, move its data directory aside, and start it on an empty one."));
        }
        if (node.state() == NodeStatus.State.SERVING && !node.serves()) {
            Alarm excluded = Alarm.critical(
                    "excluded",
                    node.name() + " does not serve: " + node.detail() + ".",
                    "Keep its data directory. The other members may serve, so run paxoskv diagnose with all endpoints.");
            return Stream.concat(
                            Stream.of(excluded),
                            members.stream()
                                    .flatMap(each -> ofMember(each).stream())
                                    .filter(Alarm::isCritical))
                    .toList();
        }
        return Stream.of(
                        ofCluster().stream(),
                        ofFence().stream(),
                        following.stream(),
                        members.stream().flatMap(each -> ofMember(each).stream()),
                        Dangers.ofArchive(statuses()).stream(),
                        members.stream().flatMap(each -> Dangers.ofTls(each, true)))
                .flatMap(alarms -> alarms)
                .sorted(Comparator.comparing(alarm -> !alarm.isCritical()))
                .toList();
    }

    /** Dangers that may be intended, such as short-lived certificates, and therefore do not affect the health. */
    public List<Alarm> notices() {
        return Stream.of(
                        Dangers.ofAccess(members).stream(),
                        HostReport.notices(members.stream()
                                .flatMap(each -> Stream.ofNullable(each.host()))
                                .toList()),
                        Dangers.ofPlacement(allVoters().map(Reported::member).toList(), placements),
                        members.stream().flatMap(each -> Dangers.ofTls(each, false)))
                .flatMap(notices -> notices)
                .toList();
    }

    Optional<Reported> find(Member member) {
        return members.stream()
                .filter(each -> each.member().id().equals(member.id()))
                .findFirst();
    }

    private Optional<Alarm> ofCluster() {
        if (members.isEmpty()) {
            return Optional.of(Alarm.critical(
                    "unformed",
                    node.name() + " has no cluster yet: " + node.detail(),
                    "Start the other nodes, or add this node to a cluster. Its log says what it waits for."));
        }
        // another leader may reach members that this node does not
        boolean ledByOther = leader().filter(leader -> !leader.member().id().equals(node.member()))
                .isPresent();
        if (reachableVoters() < quorum() && !ledByOther) {
            return Optional.of(
                    Alarm.critical(
                            "no_quorum",
                            "%s reaches %d of %d voters, but a quorum needs %d. It serves only stale reads."
                                    .formatted(node.name(), reachableVoters(), voters(), quorum()),
                            "Start the missing members with their data, or repair the network. If they run, use one of them. Only if a majority has lost its data or its addresses for good, use paxoskv recover."));
        }
        if (leader().isEmpty()) {
            return Optional.of(
                    Alarm.critical(
                            "no_leader",
                            "A quorum is reachable, but it has no leader.",
                            "Wait a few seconds for the election. If this lasts, check the logs, the disks and the network between the members."));
        }
        List<MemberStatus> full = allVoters()
                .map(Reported::status)
                .filter(Objects::nonNull)
                .filter(ClusterStatus::isFull)
                .toList();
        return full.isEmpty() || voters() - full.size() >= quorum()
                ? Optional.empty()
                : Optional.of(Alarm.critical(
                        "no_space",
                        "No quorum has space for more data, so writes that add data are rejected.",
                        SpaceAdvice.of(full.getFirst().space())));
    }

    private Optional<Alarm> ofMember(Reported reported) {
        Member member = reported.member();
        MemberStatus status = reported.status();
        if (!member.isStarted()) {
            return Optional.of(alarm(
                    member,
                    "unreachable",
                    "was added, but has not started.",
                    "Start its node at " + member.peerAddress()
                            + " with an empty data directory, or remove the member."));
        }
        if (!reported.reachable()) {
            return Optional.of(ofUnreachable(member, String.valueOf(reported.error())));
        }
        if (status == null) {
            return Optional.empty();
        }
        if (isFull(status)) {
            return Optional.of(
                    alarm(member, "no_space", "has no space for more data.", SpaceAdvice.of(status.space())));
        }
        // without a leader, the alarm for the whole cluster has the cause
        Optional<Alarm> impaired = Impairments.of(reported).filter(_ -> leader().isPresent());
        if (impaired.isPresent()) {
            return impaired;
        }
        if (!status.state().equals("serving") || (!status.ready() && leader().isPresent())) {
            return Optional.of(
                    alarm(
                            member,
                            "not_serving",
                            "is not ready: " + whyNotReady(status) + ".",
                            "Wait if it has just started or joined. Otherwise check its log, and its links to the other members."));
        }
        if (lag(status) > MAX_LAG) {
            return Optional.of(alarm(
                    member,
                    "lagging",
                    "is " + lag(status) + " log entries behind.",
                    "Wait if the lag falls. Otherwise check its disk, its CPU and its network."));
        }
        MemberStatus.Space space = status.space();
        return space.quotaBytes() > 0 && space.usedBytes() > space.quotaBytes() / 10 * 9
                ? Optional.of(alarm(member, "low_space", "uses more than 90 % of its space.", SpaceAdvice.of(space)))
                : Optional.empty();
    }

    private static String whyNotReady(MemberStatus status) {
        if (!status.detail().isEmpty()) {
            return status.detail();
        }
        return status.state().equals("serving") ? "it is catching up, or hears no leader" : "it is " + status.state();
    }

    /** A node with another history may have the only copy of writes, so replacing it is not the obvious repair. */
    private Alarm ofUnreachable(Member member, String reason) {
        String id = member.id().toString();
        String conflict = member.name() + " is in conflict with " + node.name() + ": " + reason + ".";
        if (reason.startsWith(PeerReports.OTHER_CLUSTER)) {
            return new Alarm(
                    "other_cluster",
                    "critical",
                    id,
                    conflict,
                    "Both clusters may have taken writes, so keep all data directories. Run paxoskv diagnose with the endpoints of both, choose the cluster to keep, and stop the nodes of the other one.");
        }
        if (reason.startsWith(PeerReports.OTHER_DATA)) {
            return new Alarm(
                    "diverged",
                    "critical",
                    id,
                    conflict,
                    "Each side may have the only copy of some writes, so keep all data directories. Run paxoskv diagnose with all endpoints, and follow the advice of the excluded nodes.");
        }
        return alarm(
                member,
                "unreachable",
                "is not reachable from " + node.name() + ": " + reason + ".",
                "Check that it runs and is not frozen, and that " + node.name() + " can reach " + member.peerAddress()
                        + ". If you give diagnose its endpoint too, the member can name its fault. Its log says if its version or its certificate is rejected. If its data is lost, replace the member.");
    }

    private static boolean isFull(MemberStatus status) {
        return !status.space().state().equals("ok");
    }

    private Stream<Reported> allVoters() {
        return members.stream().filter(each -> each.member().role() == Member.Role.VOTER);
    }

    private Stream<MemberStatus> statuses() {
        return members.stream().map(Reported::status).filter(Objects::nonNull);
    }

    static Alarm alarm(Member member, String code, String problem, String action) {
        return new Alarm(code, "warning", member.id().toString(), member.name() + " " + problem, action);
    }

    private Optional<Alarm> ofFence() {
        return node.fence() == 0
                ? Optional.empty()
                : Optional.of(
                        Alarm.critical(
                                "fenced",
                                "An administrator has fenced the cluster with the alarm CORRUPT, so it accepts no writes and renews no leases.",
                                "If its clients have moved to another store, stop all members. Otherwise, run etcdctl alarm disarm."));
    }
}
