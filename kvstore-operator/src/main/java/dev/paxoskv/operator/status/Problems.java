package dev.paxoskv.operator.status;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.plan.ClaimSize;
import dev.paxoskv.operator.plan.ClaimView;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.Membership;
import dev.paxoskv.operator.plan.PodView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what is wrong with the pods and claims of a cluster. */
final class Problems {

    /** The detail in the status of a node that cannot write its log. */
    private static final String FULL = "the volume of this node is full";

    private final Findings found;
    private final ClusterObservation seen;

    Problems(Findings found) {
        this.found = found;
        this.seen = found.seen().observation();
    }

    boolean works(Membership.Member member) {
        return works(seen, member);
    }

    static boolean works(ClusterObservation seen, Membership.Member member) {
        return seen.pods().stream()
                .filter(pod -> pod.ordinal() == member.ordinal())
                .map(PodView::report)
                .anyMatch(report -> report != null
                        && report.memberId().equals(member.id())
                        && report.takesPart()
                        && member.caughtUp());
    }

    /** A user who removes such a pod confirms that it no longer runs. Kubernetes cannot find this out. */
    String silentPods() {
        String cluster = found.cluster().getMetadata().getName();
        List<String> pods = seen.pods().stream()
                .filter(PodView::silent)
                .map(pod -> Names.pod(cluster, pod.ordinal()) + trouble(pod.ordinal()))
                .toList();
        List<String> names = seen.pods().stream()
                .filter(PodView::silent)
                .map(pod -> Names.pod(cluster, pod.ordinal()))
                .toList();
        return "the nodes of these pods do not answer: " + String.join(", ", pods)
                + ". When you are sure that a node is off, release its pods and volumes: kubectl taint node NODE"
                + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute. Or remove only the pods: kubectl -n "
                + found.cluster().getMetadata().getNamespace() + " delete pod " + String.join(" ", names)
                + " --force --grace-period=0";
    }

    /** The volumes that stop their members or take no more data, and why they do not grow. */
    Optional<String> fullVolumes() {
        List<Integer> stalled = found.seen().statuses().entrySet().stream()
                .filter(node -> node.getValue().detail().contains(FULL))
                .map(Map.Entry::getKey)
                .toList();
        List<Integer> full = Stream.concat(stalled.stream(), found.seen().withoutSpace().stream())
                .distinct()
                .sorted()
                .toList();
        String otherCauses =
                stalled.isEmpty() ? ". A full heap or a quota has the same effect: see paxoskv diagnose" : "";
        String advice = seen.claims().stream()
                .filter(claim -> full.contains(claim.ordinal()))
                .map(claim -> claim.size().resize())
                .filter(Objects::nonNull)
                .map(ClaimSize.Resize::text)
                .findFirst()
                .orElse(Objects.requireNonNullElse(
                        seen.intent().setbacks().growthRejection(), "increase spec.storage.size"));
        return full.isEmpty()
                ? Optional.empty()
                : Optional.of("the volumes of these claims are full: " + claims(full) + "; " + advice + otherCauses);
    }

    /** A warning if a member's successor would get a smaller volume. */
    Optional<String> largerVolumes() {
        List<Integer> larger = seen.claims().stream()
                .filter(claim -> claim.ordinal() < seen.intent().replicas())
                .filter(claim ->
                        Math.min(claim.size().requestedBytes(), claim.size().capacityBytes())
                                > seen.intent().storageBytes())
                .map(ClaimView::ordinal)
                .toList();
        return larger.isEmpty()
                ? Optional.empty()
                : Optional.of("volumes cannot shrink, so only new members get spec.storage.size: check that their data"
                        + " fits. These claims are larger: " + claims(larger));
    }

    /** Whether a claim gets a successor of another class, so that it need not grow. */
    boolean changesClass(int ordinal) {
        return seen.claims().stream()
                .anyMatch(claim -> claim.ordinal() == ordinal
                        && claim.storageClass().isOutdated(seen.intent().storageClass()));
    }

    /** Why a claim that stays cannot get the size of the spec. */
    Optional<String> growthRejection() {
        return seen.claims().stream()
                .filter(claim ->
                        claim.size().requestedBytes() != seen.intent().storageBytes() && !changesClass(claim.ordinal()))
                .flatMap(claim ->
                        Stream.ofNullable(seen.intent().setbacks().growth().get(claim.ordinal())))
                .findFirst();
    }

    /** A warning if claims keep another class than that of the spec. */
    Optional<String> otherClasses() {
        List<Integer> other = seen.claims().stream()
                .filter(claim -> claim.ordinal() < seen.intent().replicas())
                .filter(claim -> claim.storageClass().isTolerated(seen.intent().storageClass()))
                .map(ClaimView::ordinal)
                .toList();
        boolean changeBegins = seen.set() != null
                && !seen.set().storageClass().equals(seen.intent().storageClass());
        return other.isEmpty() || changeBegins
                ? Optional.empty()
                : Optional.of(
                        "these claims keep another storage class until you replace their members: " + claims(other));
    }

    String deletedClaims() {
        return "the claims of members were deleted, so their volumes are deleted with their pods: "
                + claims(seen.ordinalsOfDeletedClaims())
                + "; do not restart these pods. The operator replaces each member when the other members have a quorum."
                + " If they cannot have one, increase spec.replicas";
    }

    /** Reported even if no action needs these claims, because a pod may already use one. */
    String foreignClaims() {
        String cluster = found.cluster().getMetadata().getName();
        return "claims without the label of this cluster have names that its pods need: "
                + claims(seen.foreignClaims())
                + "; if they have the data of this cluster, add the label " + Names.CLUSTER + "=" + cluster
                + "; otherwise use another name for this cluster";
    }

    private String claims(List<Integer> ordinals) {
        String cluster = found.cluster().getMetadata().getName();
        return ordinals.stream().map(ordinal -> Names.claim(cluster, ordinal)).collect(Collectors.joining(", "));
    }

    /**
     * The voters that do not work, unless the operator stops or starts them, and the other pods that have had a problem for
     * a while. A new pod often waits a moment for its volume.
     */
    List<String> down() {
        Membership membership = seen.membership();
        List<Membership.Member> voters = membership == null ? List.of() : membership.voters();
        Stream<String> ofVoters = voters.stream()
                .filter(member -> !works(member) && !isPlanned(member.ordinal()))
                .map(member -> member.ordinal() < 0 ? member.id() : describe(member.ordinal()));
        Stream<String> others = troubledPods()
                .filter(pod -> pod.stuck() && voters.stream().noneMatch(voter -> voter.ordinal() == pod.ordinal()))
                .map(pod -> describe(pod.ordinal()));
        return Stream.concat(ofVoters, others).toList();
    }

    private boolean isPlanned(int ordinal) {
        boolean stops = seen.pods().stream().noneMatch(pod -> pod.ordinal() == ordinal && !pod.deleting());
        return found.starting().contains(ordinal) || (seen.intent().hibernate() && stops);
    }

    /** The members that are out, after all that are down. Empty if none is out. */
    Optional<String> excluded() {
        String others =
                Stream.concat(down().stream(), troubled().stream()).distinct().collect(Collectors.joining("; "));
        String context = (seen.membership() == null ? "the members have no quorum" : "members are not ready")
                + (others.isEmpty() ? "" : ": " + others);
        return new ExcludedMembers(found).stall().map(stall -> context + ". " + stall.text());
    }

    /** The pods for which Kubernetes reports a problem. */
    List<String> troubled() {
        return troubledPods().map(pod -> describe(pod.ordinal())).toList();
    }

    /** The exit code of a deleted pod only shows that it got the signal to stop. */
    private Stream<PodView> troubledPods() {
        return seen.pods().stream().filter(pod -> pod.trouble() != null && !pod.deleting());
    }

    private String describe(int ordinal) {
        return Names.pod(found.cluster().getMetadata().getName(), ordinal) + trouble(ordinal);
    }

    private String trouble(int ordinal) {
        return seen.pods().stream()
                .filter(pod -> pod.ordinal() == ordinal)
                .map(PodView::trouble)
                .filter(Objects::nonNull)
                .findFirst()
                .map(text -> " (" + text + ")")
                .orElse("");
    }
}
