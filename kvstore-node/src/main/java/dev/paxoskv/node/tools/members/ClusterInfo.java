package dev.paxoskv.node.tools.members;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The cluster as a node reports it, with the whole response. */
public record ClusterInfo(Cluster node, JsonNode json) {

    public static ClusterInfo of(Answer answer) {
        return new ClusterInfo(answer.as(Cluster.class), Wire.tree(answer.body()));
    }

    public long epoch() {
        return node.configuration().configEpoch();
    }

    /** Whether the newest configuration is in force, so that the next change can start. */
    public boolean committed() {
        return node.configuration().configCommitted();
    }

    public List<MemberInfo> members() {
        return node.configuration().members();
    }

    public List<String> removed() {
        return node.configuration().removed();
    }

    /** The leader's id; empty if unknown. */
    public String leader() {
        return node.leader() == null ? "" : node.leader().memberId();
    }

    public static boolean isVoter(MemberInfo member) {
        return member.role().equals("voter");
    }

    /** Returns the member with this id. */
    public Optional<MemberInfo> member(String id) {
        return members().stream().filter(member -> member.memberId().equals(id)).findFirst();
    }

    /** Returns whether a configuration has the same members with the same properties, regardless of its epoch. */
    boolean hasTheMembersOf(ClusterInfo other) {
        return properties().equals(other.properties()) && removed().equals(other.removed());
    }

    /** The members without their progress, which changes with each write. */
    private List<MemberInfo> properties() {
        return members().stream()
                .map(each -> new MemberInfo(
                        each.memberId(),
                        each.name(),
                        each.role(),
                        each.peerAddress(),
                        each.httpAddress(),
                        each.grpcAddress(),
                        null))
                .toList();
    }

    /**
     * Finds a member by name or id. Leading zeros of the id are optional.
     *
     * @throws OperationFailure if there is none
     */
    public MemberInfo named(String nameOrId) {
        String id = idOf(nameOrId);
        return members().stream()
                .filter(member -> member.memberId().equals(id) || member.name().equals(nameOrId))
                .findFirst()
                .orElseThrow(() -> new OperationFailure(
                        Kind.NOT_FOUND, "the cluster has no member '" + nameOrId + "'; it has " + memberTexts()));
    }

    /** Pads a possible id to sixteen digits; returns other text unchanged. */
    public static String idOf(String text) {
        return text.matches("[0-9A-Fa-f]{1,16}")
                ? "0".repeat(16 - text.length()) + text.toLowerCase(Locale.ROOT)
                : text;
    }

    private String memberTexts() {
        return members().stream()
                .map(member -> member.name() + " (" + member.memberId() + ")")
                .collect(Collectors.joining(", "));
    }
}
