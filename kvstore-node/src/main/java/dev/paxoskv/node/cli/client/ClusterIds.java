package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.cli.common.Console;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Notices endpoints of different clusters, each of which may look healthy. Used by one thread. */
public final class ClusterIds {
    private final Map<String, Set<String>> endpoints = new LinkedHashMap<>();

    /** Records the cluster of an endpoint. The empty id of a node without a cluster does not count. */
    public void add(URI endpoint, String clusterId) {
        if (!clusterId.isEmpty()) {
            endpoints.computeIfAbsent(clusterId, _ -> new LinkedHashSet<>()).add(endpoint.toString());
        }
    }

    /** Returns an alarm if there are several clusters. */
    public Optional<Alarm> difference() {
        if (endpoints.size() < 2) {
            return Optional.empty();
        }
        String clusters = endpoints.entrySet().stream()
                .map(each -> each.getKey() + " at " + String.join(", ", each.getValue()))
                .collect(Collectors.joining("; "));
        return Optional.of(
                Alarm.critical(
                        "different_clusters",
                        "The endpoints belong to different clusters: " + clusters + ".",
                        "Check the list of endpoints. If they should be one cluster, choose the one to keep. Stop the other nodes,"
                                + " move their data directories aside, start them on empty ones, and add them with paxoskv member add."));
    }

    /** Prints an error if there are several clusters, and returns whether there are. */
    public boolean reportDifference(Console console) {
        Optional<Alarm> difference = difference();
        difference.ifPresent(
                alarm -> console.err().println("error: " + OneLine.of(alarm.problem() + " " + alarm.action())));
        return difference.isPresent();
    }
}
