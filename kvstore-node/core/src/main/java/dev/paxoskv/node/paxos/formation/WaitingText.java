package dev.paxoskv.node.paxos.formation;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes what a node that has found no cluster is waiting for.
 *
 * @param self its member id
 * @param plan its configuration
 */
record WaitingText(MemberId self, FormationPlan plan) {

    String of(Map<Integer, Introduction> answers) {
        return switch (plan.mode()) {
            case STATIC -> toForm(answers);
            case JOIN ->
                "waiting for a member of an existing cluster, to join it as member " + self + "; asking "
                        + others().collect(Collectors.joining(", "))
                        + ". This node never forms a cluster itself";
            case MANAGED ->
                "waiting to be bootstrapped or added as member " + self
                        + ". POST /api/v1/admin/bootstrap makes it the first member of a new cluster";
        };
    }

    private String toForm(Map<Integer, Introduction> answers) {
        String silent = plan.list().peers().stream()
                .filter(peer -> peer.label() != plan.label() && !answers.containsKey(peer.label()))
                .map(peer -> "node " + peer.label() + " at " + peer.peer())
                .collect(Collectors.joining(", "));
        if (!silent.isEmpty()) {
            return "waiting for " + silent + ": a new cluster is formed when all listed nodes have responded";
        }
        return plan.isCoordinator()
                ? "waiting until the other nodes are ready"
                : "waiting for node " + plan.list().lowestLabel() + " to form the cluster";
    }

    private Stream<String> others() {
        return Stream.concat(
                plan.list().peers().stream()
                        .filter(peer -> peer.label() != plan.label())
                        .map(ListedPeer::peer),
                plan.seeds().stream());
    }
}
