package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.rest.request.DeprecatedNames;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.replica.ClusterView;
import dev.paxoskv.node.replica.ClusterView.Progress;
import dev.paxoskv.node.replica.NodeStatus;
import dev.paxoskv.node.replica.space.SpaceStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/** The cluster and its members as JSON: ids as 16 hexadecimal digits, 64-bit numbers as decimal strings. */
final class ClusterJson {

    private ClusterJson() {}

    /** Everything that a node knows about its cluster. */
    static JsonObject cluster(ClusterView view, String version) {
        NodeStatus node = view.node();
        JsonObject json = new JsonObject()
                .put(
                        "cluster_id",
                        node.genesis()
                                .map(genesis -> genesis.cluster().toString())
                                .orElse(""))
                .put("member_id", node.member().toString())
                .put("name", node.name())
                .put("role", role(node));
        node.leaderMember().ifPresent(leader -> json.put("leader", named(leader)));
        json.put("ballot", ballot(node.promised()))
                .put("commit_index", Long.toString(node.commitIndex()))
                .put("applied_index", Long.toString(node.appliedIndex()))
                .put("revision", Long.toString(node.revision()))
                .put("config_epoch", Long.toString(view.epoch()))
                .put("config_committed", view.configCommitted())
                .put("feature_level", view.featureLevel())
                .put("members", members(view))
                .put("removed", removed(view))
                .put("space", space(node.space()))
                .put("ready", node.isReady())
                .put("version", version)
                .put("state", lowerCase(node.state()))
                .put("detail", node.detail());
        return DeprecatedNames.addTo(json);
    }

    /** A node without a cluster is neither leader nor follower, regardless of the state that its core reports. */
    static String role(NodeStatus node) {
        return node.genesis().isEmpty() ? "unformed" : lowerCase(node.role());
    }

    private static JsonObject ballot(Ballot ballot) {
        return new JsonObject()
                .put("round", Long.toString(ballot.round()))
                .put("member_id", ballot.member().toString());
    }

    private static JsonObject space(SpaceStatus space) {
        JsonArray full = new JsonArray();
        space.fullMembers().stream().map(MemberId::toString).forEach(full::add);
        return new JsonObject()
                .put("state", lowerCase(space.state()))
                .put("free_bytes", Long.toString(space.freeBytes()))
                .put("used_bytes", Long.toString(space.usedBytes()))
                .put("quota_bytes", Long.toString(space.quotaBytes()))
                .put("reserve_bytes", Long.toString(space.reserveBytes()))
                .put("full_members", full);
    }

    /** The members of the newest configuration; on the leader with their progress. */
    static JsonArray members(ClusterView view) {
        JsonArray members = new JsonArray();
        membersOf(view).forEach(member -> members.add(member(member, view)));
        return members;
    }

    private static List<Member> membersOf(ClusterView view) {
        return view.configuration().map(Configuration::members).orElse(List.of());
    }

    static JsonObject member(Member member, ClusterView view) {
        JsonObject json = named(member)
                .put("role", lowerCase(member.role()))
                .put("peer_address", member.peerAddress())
                .put("http_address", member.httpAddress())
                .put("grpc_address", member.grpcAddress());
        Progress progress = view.peers().get(member.id());
        return progress == null
                ? json
                : json.put("progress", progress(progress, view.node().commitIndex()));
    }

    private static JsonObject progress(Progress progress, long commitIndex) {
        return DeprecatedNames.addTo(new JsonObject()
                .put("connected", progress.heard())
                .put("commit_index", Long.toString(progress.commitIndex()))
                .put("durable_index", Long.toString(progress.durableIndex()))
                .put("lag", Long.toString(Math.max(0, commitIndex - progress.commitIndex())))
                .put("protocol_version", progress.version()));
    }

    static JsonArray removed(ClusterView view) {
        JsonArray removed = new JsonArray();
        view.configuration().stream()
                .flatMap(configuration -> configuration.removed().stream())
                .map(MemberId::toString)
                .forEach(removed::add);
        return removed;
    }

    /** The response to a completed change. */
    static JsonObject done(ChangeOutcome.Done done) {
        return DeprecatedNames.addTo(new JsonObject()
                .put("config_epoch", Long.toString(done.epoch()))
                .put("log_index", Long.toString(done.slot())));
    }

    static JsonObject named(Member member) {
        return new JsonObject().put("member_id", member.id().toString()).put("name", member.name());
    }

    static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
