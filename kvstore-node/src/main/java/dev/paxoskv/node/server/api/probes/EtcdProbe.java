package dev.paxoskv.node.server.api.probes;

import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The HTTP endpoints of etcd for probes and monitoring tools.
 *
 * @param good whether the status is 200; else it is 503
 * @param json whether the body is JSON; else it is text
 */
public record EtcdProbe(boolean good, boolean json, String body) {

    /** The etcd version whose API the nodes serve. Clients use it to select features. */
    public static final String API_VERSION = "3.7.0";

    /** The name of the alarm of a node without space. */
    public static final String NO_SPACE = "NOSPACE";

    /** The name of the check that fails while etcd has the clients. */
    private static final String FOLLOWING = "FOLLOWING";

    private static final String STANDS_BY = "the cluster follows an etcd";

    /** The name of the alarm that is the fence. */
    private static final String FENCE = "CORRUPT";

    private static final String FENCED = "ALARM CORRUPT: an administrator has fenced the cluster";

    record Versions(String etcdserver, String etcdcluster, String storage) {}

    record Health(String health, String reason) {}

    /**
     * Returns the response to {@code GET path}; empty if the path does not exist.
     *
     * @param local whether to ignore a missing leader and a lack of space
     * @param excluded the names of the alarms and checks to ignore
     */
    public static Optional<EtcdProbe> of(String path, boolean local, Collection<String> excluded, NodeStatus status) {
        boolean serving = status.serves();
        String standby = serving ? standbyReason(status, excluded) : "";
        boolean standsBy = !standby.isEmpty();
        // Older manifests of kubeadm ask /health?serializable=true for liveness, and a restart would free the deleted
        // files.
        boolean mustStay = status.verdict().isOutFor(Exclusion.Cause.FILES_MISSING);
        return switch (path) {
            case "/version" -> Optional.of(json(true, new Versions(API_VERSION, API_VERSION, API_VERSION)));
            case "/health" ->
                Optional.of(
                        standsBy && !local
                                ? health(false, standby)
                                : health(
                                        local ? (serving || mustStay) : status.isReady(),
                                        local || excluded.contains(NO_SPACE),
                                        status));
            case "/livez", "/livez/serializable_read" -> Optional.of(text(isLive(status), status));
            case "/readyz" ->
                Optional.of(
                        standsBy
                                ? new EtcdProbe(false, false, standby + "\n")
                                : text(excluded.contains("linearizable_read") ? serving : status.isReady(), status));
            case "/readyz/linearizable_read" -> Optional.of(text(status.isReady(), status));
            case "/readyz/serializable_read" -> Optional.of(text(serving, status));
            case "/readyz/data_corruption" -> Optional.of(text(!status.isCorrupt(), status));
            case "/readyz/non_learner" ->
                Optional.of(
                        isLearner(status)
                                ? new EtcdProbe(false, false, "the node is a learner\n")
                                : text(true, status));
            default -> Optional.empty();
        };
    }

    /**
     * Makes the read that a check is named after, if this response to it is good. The status alone can be outdated for several
     * election timeouts.
     *
     * @param reads completes with whether a read has succeeded
     */
    public CompletableFuture<EtcdProbe> confirmed(
            String path,
            Collection<String> excluded,
            NodeStatus status,
            Function<Consistency, CompletableFuture<Boolean>> reads) {
        Consistency read = switch (path) {
            case "/readyz" -> excluded.contains("linearizable_read") ? null : Consistency.LINEARIZABLE;
            case "/readyz/linearizable_read" -> Consistency.LINEARIZABLE;
            case "/readyz/serializable_read" -> Consistency.STALE;
            // a restart would not help a node that loads or repairs its data
            case "/livez/serializable_read" -> status.isReady() ? Consistency.STALE : null;
            default -> null;
        };
        return !good || read == null
                ? CompletableFuture.completedFuture(this)
                : reads.apply(read)
                        .thenApply(
                                done -> done ? this : new EtcdProbe(false, false, "a read has failed or timed out\n"));
    }

    /** Why load balancers must keep away from a node that serves: another store may have newer data. Empty if they need not. */
    private static String standbyReason(NodeStatus status, Collection<String> excluded) {
        if (status.fence() != 0 && !excluded.contains(FENCE)) {
            return FENCED;
        }
        return status.verdict().standsBy() && !excluded.contains(FOLLOWING) ? STANDS_BY : "";
    }

    /** Whether the node is a member that does not vote. */
    public static boolean isLearner(NodeStatus status) {
        return status.members().stream()
                .anyMatch(member -> member.id().equals(status.member()) && member.role() == Member.Role.LEARNER);
    }

    /** Unlike in etcd, only the node's own alarm counts, because the cluster accepts writes while a quorum has space. */
    private static EtcdProbe health(boolean serves, boolean ignoresSpace, NodeStatus status) {
        if (status.space().state() != SpaceStatus.State.OK && !ignoresSpace) {
            return health(false, "ALARM NOSPACE");
        }
        return health(serves, serves ? "" : reason(status));
    }

    private static EtcdProbe health(boolean good, String reason) {
        return json(good, new Health(Boolean.toString(good), reason));
    }

    private static EtcdProbe json(boolean good, Record body) {
        return new EtcdProbe(good, true, new String(Wire.write(body), StandardCharsets.UTF_8));
    }

    private static EtcdProbe text(boolean good, NodeStatus status) {
        return new EtcdProbe(good, false, good ? "ok\n" : reason(status) + "\n");
    }

    /** Whether the process should keep running. This does not require a quorum. */
    public static boolean isLive(NodeStatus status) {
        return status.state() != State.FAILED;
    }

    /** Returns why a node is not ready. */
    public static String reason(NodeStatus status) {
        if (!status.detail().isEmpty()) {
            return status.detail();
        }
        if (status.state() != State.SERVING) {
            return "the node is " + status.state().name().toLowerCase(Locale.ROOT);
        }
        if (status.space().state() == SpaceStatus.State.STALLED) {
            return "the volume is too full for the log";
        }
        return status.leaderMember().isPresent() && !status.sessionOpen()
                ? "the node is catching up with the leader"
                : "no leader: a majority of the members must be running and connected";
    }
}
