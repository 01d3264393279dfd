package dev.paxoskv.operator.status;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.plan.ClaimView;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.Exclusion;
import dev.paxoskv.operator.plan.Membership;
import dev.paxoskv.operator.plan.PodView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says why members are out, and how to continue on Kubernetes. The advice of a node is for servers. */
final class ExcludedMembers {
    private final ClusterObservation seen;
    private final Kubectl kubectl;
    private final String name;

    /** The causes by ordinal. */
    private final SortedMap<Integer, Exclusion> causes = new TreeMap<>();

    ExcludedMembers(Findings found) {
        this.seen = found.seen().observation();
        this.kubectl = new Kubectl(found.cluster());
        this.name = seen.intent().name();
        for (PodView pod : seen.pods()) {
            Exclusion cause = pod.exclusion() == null ? beforeRemoval(pod) : pod.exclusion();
            boolean givenUp = seen.membership() != null
                    && claim(pod).filter(ClaimView::deleting).isPresent();
            boolean awaitsDns = cause == Exclusion.OTHER_ADDRESS && !pod.stuck();
            if (cause != null && !pod.deleting() && !givenUp && !awaitsDns) {
                causes.put(pod.ordinal(), cause);
            }
        }
    }

    private Optional<ClaimView> claim(PodView pod) {
        return seen.claims().stream()
                .filter(claim -> claim.ordinal() == pod.ordinal())
                .findFirst();
    }

    /** The kept volume of a removed member takes the place that its successor needs. */
    private @Nullable Exclusion beforeRemoval(PodView pod) {
        Membership membership = seen.membership();
        boolean vacant = membership != null
                && membership.at(pod.ordinal()).isEmpty()
                && pod.ordinal() < seen.intent().replicas();
        boolean emptied = pod.report() != null && pod.report().clusterId() == null;
        return vacant && !emptied ? claim(pod).map(ClaimView::exclusion).orElse(null) : null;
    }

    /** Null if the member is not out. */
    @Nullable String causeOf(int ordinal) {
        Exclusion cause = causes.get(ordinal);
        return cause == null ? null : cause.text();
    }

    /** Empty if no member is out. The other causes can end when a member starts or stops. */
    Optional<Problem> problem() {
        if (causes.isEmpty()) {
            return Optional.empty();
        }
        String members = causes.entrySet().stream()
                .map(out -> Names.pod(name, out.getKey()) + " is excluded as "
                        + out.getValue().text() + ": " + meaning(out.getValue()))
                .collect(Collectors.joining("; "));
        return Optional.of(Problem.stalling(Reason.MemberExcluded, members + ". " + remedy())
                .atOnceIf(
                        causes.containsValue(Exclusion.ROLLED_BACK) || causes.containsValue(Exclusion.FILES_MISSING)));
    }

    private static String meaning(Exclusion cause) {
        return switch (cause) {
            case ROLLED_BACK -> "its volume lacks data that it had on disk";
            case DIVERGED -> "its data differs from that of other members";
            case FILES_MISSING -> "its files were deleted or overwritten while it ran";
            case SECOND_CLUSTER -> "clients could take its cluster for another one";
            case OTHER_ADDRESS -> "the other members do not find it at its host name";
        };
    }

    private String remedy() {
        Optional<String> ofData = seen.membership() == null
                ? first(Exclusion.FILES_MISSING::equals).map(this::rescue).or(this::recovery)
                : first(Exclusion::keepsVolume).map(this::replacement);
        return ofData.orElseGet(
                () -> kubectl.advise("Its log names the other side", "logs " + Names.pod(name, causes.firstKey())));
    }

    private Optional<Integer> first(Predicate<Exclusion> which) {
        return causes.entrySet().stream()
                .filter(out -> which.test(out.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private String replacement(int ordinal) {
        String claim = Names.claim(name, ordinal);
        return "The operator keeps the claim " + claim
                + ", which may have the only copy of a write. To retain its volume and"
                + " replace the member, run: " + kubectl.command(kubectl.releaseVolumes(List.of(claim)));
    }

    private String rescue(int ordinal) {
        String pod = Names.pod(name, ordinal);
        String exec = kubectl.command("exec " + pod + " -c paxoskv -- ");
        return "The process of " + pod + " may have the last copy of the data. Before you delete this pod, run: " + exec
                + "paxoskv snapshot save /tmp/rescue --rescue && " + exec + "cat /tmp/rescue >" + pod + ".snapshot";
    }

    private Optional<String> recovery() {
        boolean diverged = causes.containsValue(Exclusion.DIVERGED);
        if (seen.memory().clusterId() == null || !(diverged || causes.containsValue(Exclusion.ROLLED_BACK))) {
            return Optional.empty();
        }
        if (seen.pods().stream().anyMatch(PodView::provesQuorum)) {
            return Optional.of(kubectl.advise(
                    "The other members have a quorum, so do not recover the cluster. First let the operator reach them",
                    "describe networkpolicies"));
        }
        return Optional.of(
                "If no quorum forms when all pods run and reach each other, " + kubectl.recovery(seen, diverged));
    }
}
