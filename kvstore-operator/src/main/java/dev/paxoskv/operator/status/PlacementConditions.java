package dev.paxoskv.operator.status;

import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.operator.placement.Places;
import dev.paxoskv.operator.plan.Membership;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The conditions about the nodes and zones of the voters. They do not affect the readiness of the cluster.
 *
 * @param voters their ordinals; none without a quorum
 */
record PlacementConditions(Places places, List<Integer> voters, ConditionList conditions) {
    private static final String TOLERANT = "FaultTolerant";
    private static final String APPLIED = "LeaderZonesApplied";

    static Stream<Condition> of(Findings found, ConditionList conditions) {
        Membership membership = found.seen().observation().membership();
        List<Integer> voters = membership == null
                ? List.of()
                : membership.voters().stream().map(Membership.Member::ordinal).toList();
        PlacementConditions all = new PlacementConditions(found.places(), voters, conditions);
        boolean applies = membership != null
                && !found.spec().intent().paused()
                && found.spec().rejection() == null;
        return Stream.concat(
                Stream.of(all.faultTolerant()),
                Stream.ofNullable(found.cluster().getSpec().leaderZones())
                        .filter(zones -> applies && !zones.isEmpty())
                        .map(all::leaderZones));
    }

    Condition faultTolerant() {
        if (voters.isEmpty()) {
            return unknown("the voters are not known without a quorum");
        }
        if (voters.size() < 3) {
            return conditions.set(TOLERANT, false, "TooFewVoters", "fewer than 3 voters tolerate no failure");
        }
        List<String> nodes = voters.stream()
                .map(voter -> Objects.requireNonNullElse(places.of(voter).node(), ""))
                .toList();
        List<String> zones = zones();
        Optional<Condition> crowded =
                crowded("QuorumOnOneNode", "node", nodes).or(() -> crowded("QuorumInOneZone", "zone", zones));
        if (crowded.isPresent()) {
            return crowded.get();
        }
        if (nodes.contains("")) {
            return unknown("the pod of a voter has no node");
        }
        if (places.unreadable() != null) {
            return unknown("a quorum survives the loss of any node, but zones are unknown: " + places.unreadable());
        }
        return conditions.set(
                TOLERANT,
                true,
                "Spread",
                "a quorum survives the loss of any node"
                        + (zones.contains("") ? "; not all nodes have a zone" : " or zone"));
    }

    private Optional<Condition> crowded(String reason, String kind, List<String> all) {
        return Placed.holdingQuorum(all)
                .map(place -> conditions.set(
                        TOLERANT,
                        false,
                        reason,
                        "the loss of %s %s would leave no quorum: it has %d of %d voters"
                                .formatted(kind, place, Collections.frequency(all, place), all.size())));
    }

    private Condition unknown(String text) {
        return conditions.set(TOLERANT, "Unknown", "PlacementUnknown", text);
    }

    Condition leaderZones(List<String> preferred) {
        String problem = places.unreadable() == null ? places.rejected() : places.unreadable();
        if (problem != null) {
            return conditions.set(APPLIED, false, "PrioritiesNotSet", problem);
        }
        return zones().stream().anyMatch(zone -> !zone.isEmpty() && preferred.contains(zone))
                ? conditions.set(APPLIED, true, "PrioritiesSet", "the members prefer a leader in spec.leaderZones")
                : conditions.set(APPLIED, false, "NoVoterInZones", "no voter runs in " + String.join(", ", preferred));
    }

    private List<String> zones() {
        return voters.stream()
                .map(voter -> Objects.requireNonNullElse(places.of(voter).zone(), ""))
                .toList();
    }
}
