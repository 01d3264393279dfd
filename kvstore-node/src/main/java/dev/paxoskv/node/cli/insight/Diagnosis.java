package dev.paxoskv.node.cli.insight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.node.cli.client.ClusterIds;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.client.Survey;
import java.net.URI;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * What follows from the answers of all endpoints.
 *
 * @param judge the endpoint that knows the cluster best
 * @param report its report, with the alarms and notices about the other endpoints
 */
record Diagnosis(URI judge, Received<StatusReport> report) {
    /** To a node that is cut off or out, a working cluster looks lost. */
    private static final Comparator<View> BY_KNOWLEDGE = Comparator.comparing(View::serves)
            .thenComparing(View::takesPart)
            .thenComparingInt(view -> view.status().reachableVoters())
            .thenComparingInt(view -> view.status().voters());

    /** What one endpoint says about itself, and about all members. */
    record View(Cluster node, Received<StatusReport> report) {
        static View ask(RestClient endpoint) {
            Received<StatusReport> report = Received.of(endpoint.send(ClusterCalls.STATUS), StatusReport.class);
            return new View(
                    Received.of(endpoint.send(ClusterCalls.VIEW), Cluster.class).value(), report);
        }

        StatusReport status() {
            return report.value();
        }

        boolean serves() {
            return node.ready() && status().leader() != null && lostQuorum().isEmpty();
        }

        boolean takesPart() {
            return node.state().equals("serving") && node.detail().isEmpty();
        }

        Optional<Alarm> lostQuorum() {
            return status().alarms().stream()
                    .filter(alarm -> alarm.code().equals("no_quorum"))
                    .findFirst();
        }
    }

    static Diagnosis of(Survey<View> survey) {
        Map.Entry<URI, View> best =
                Collections.max(survey.answers().entrySet(), Map.Entry.comparingByValue(BY_KNOWLEDGE));
        View judge = best.getValue();
        ObjectNode json = judge.report().json().deepCopy();
        ArrayNode alarms = json.withArrayProperty("alarms");
        ClusterIds clusters = new ClusterIds();
        survey.answers().forEach((endpoint, view) -> {
            clusters.add(endpoint, view.node().clusterId());
            ofEndpoint(endpoint, view, judge).ifPresent(alarm -> alarms.add(tree(alarm)));
        });
        clusters.difference().ifPresent(alarm -> alarms.insert(0, tree(alarm)));
        // a member that is down has an alarm already, and clients pass over any other address
        survey.failures()
                .forEach((endpoint, failure) -> json.withArrayProperty("notices")
                        .add(tree(Alarm.warning(
                                "endpoint_failed",
                                endpoint + " gave no report: " + Survey.reason(endpoint, failure),
                                "Check that node, or remove it from the list of endpoints."))));
        if (!alarms.isEmpty() && judge.status().health().equals("ok")) {
            json.put("health", "degraded");
        }
        return new Diagnosis(best.getKey(), new Received<>(Wire.read(json, StatusReport.class), json));
    }

    /** The reason why an endpoint does not serve, unless the report of the judge has it. */
    private static Optional<Alarm> ofEndpoint(URI endpoint, View view, View judge) {
        Cluster node = view.node();
        Optional<String> reason = view.takesPart() || view.serves()
                ? view.lostQuorum().filter(_ -> judge.serves()).map(Alarm::problem)
                : Optional.of(node.detail().isEmpty() ? "its state is " + node.state() : node.detail());
        return reason.filter(text -> judge.status().alarms().stream()
                        .noneMatch(known -> known.problem().startsWith(node.name() + " ")
                                && known.problem().contains(text)))
                .map(text -> new Alarm(
                        "endpoint_not_serving",
                        "warning",
                        node.memberId().isEmpty() ? null : node.memberId(),
                        node.name() + " at " + endpoint + " does not serve: " + text,
                        view.takesPart()
                                ? "Check the network between this node and the other members, which have a quorum. The node's log says if they reject its version or its certificate."
                                : "Use an endpoint that serves, if there is one. The node's log has details."));
    }

    private static JsonNode tree(Alarm alarm) {
        return Wire.tree(Wire.write(alarm));
    }
}
