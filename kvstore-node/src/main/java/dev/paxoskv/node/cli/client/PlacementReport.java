package dev.paxoskv.node.cli.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.TextTable;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The placements of the members by their ids, and the warnings about them and about a fence. */
public record PlacementReport(Map<String, Placed> members, List<Alarm> warnings) {
    public static final PlacementReport NONE = new PlacementReport(Map.of(), List.of());

    public static PlacementReport of(StatusReport status) {
        Map<String, Placed> members = new HashMap<>();
        for (StatusReport.Reported member : status.members()) {
            if (member.placement() != null && !member.placement().equals(Placed.NOWHERE)) {
                members.put(member.memberId(), member.placement());
            }
        }
        return new PlacementReport(
                members,
                Stream.concat(
                                status.alarms().stream()
                                        .filter(alarm -> alarm.code().equals("fenced")),
                                status.notices().stream()
                                        .filter(notice -> notice.code().endsWith("_holds_quorum")))
                        .toList());
    }

    /** Asks a node once. The report is empty if it is too old or does not answer, because the other output is still useful. */
    public static PlacementReport ask(EndpointOptions endpoints, URI node) {
        return statusAt(endpoints, node).map(PlacementReport::of).orElse(NONE);
    }

    /** The same for the whole status. */
    public static Optional<StatusReport> statusAt(EndpointOptions endpoints, URI node) {
        try {
            Answer answer = endpoints.ask(node, ClusterCalls.STATUS);
            return answer.isSuccess()
                    ? Optional.of(Received.of(answer, StatusReport.class).value())
                    : Optional.empty();
        } catch (IOException | CommandFailure | PaxosKvException unanswered) {
            return Optional.empty();
        }
    }

    /** Adds columns to a table with the column MEMBER, if a member is placed. */
    public TextTable addTo(TextTable table) {
        if (!members.isEmpty()) {
            table.derive("ZONE", "MEMBER", id -> cell(placed(id).zone()));
            table.derive("HOST", "MEMBER", id -> cell(placed(id).host()));
            table.derive("PRIORITY", "MEMBER", id -> Integer.toString(placed(id).leaderPriority()));
        }
        return table;
    }

    /** Adds the placement of a member to its JSON, if it has one. */
    public void addTo(ObjectNode json, String id) {
        if (members.containsKey(id)) {
            json.set("placement", Wire.tree(Wire.write(placed(id))));
        }
    }

    private Placed placed(String id) {
        return members.getOrDefault(id, Placed.NOWHERE);
    }

    /** A zone or a host for people. */
    public static String cell(String place) {
        return place.isEmpty() ? "-" : OneLine.of(place);
    }
}
