package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.AdvanceRecovery;
import dev.paxoskv.operator.plan.Action.Stop;
import dev.paxoskv.operator.plan.Action.Trouble;
import dev.paxoskv.operator.plan.Memory.Stage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the volumes of a stopped cluster, and decides whether it needs a recovery and from which volume. */
final class VolumeComparison {

    private final ClusterState now;
    private final String clusterId;
    private final List<VolumeJob> readings;
    private final List<Volume> intact;

    /** An intact volume of a member that was not removed. */
    private record Volume(int ordinal, VolumeContent content) {}

    /**
     * Compares all volumes.
     *
     * @param readings the finished job of each claim
     */
    VolumeComparison(ClusterState now, String clusterId, List<VolumeJob> readings) {
        this.now = now;
        this.clusterId = clusterId;
        this.readings = readings;
        this.intact = readings.stream()
                .filter(job -> job.content() != null
                        && clusterId.equals(job.content().clusterId())
                        && !job.content().removed())
                .map(job -> new Volume(job.ordinal(), java.util.Objects.requireNonNull(job.content())))
                .toList();
    }

    Action decide(Intent.Recovery asked) {
        Set<String> voters = newestVoters();
        int majority = ClusterState.majority(voters.size());
        long present = intact.stream()
                .filter(volume -> voters.contains(volume.content().memberId()))
                .filter(volume -> exclusion(volume.ordinal(), volume.content()).isEmpty())
                .count();
        if (!intact.isEmpty() && present >= majority && !now.isCopy()) {
            return Recovering.unnecessary(
                    "the volumes of a majority of the members are intact, so nothing is lost: " + findings());
        }
        if (readings.stream().anyMatch(job -> job.content() == null)) {
            return new Stop(
                    Trouble.VOLUMES_UNREADABLE,
                    findings()
                            + ". Volumes that cannot be read may have the newest data. If such a volume is lost for"
                            + " good, delete its claim");
        }
        boolean diverged = intact.stream()
                .flatMap(volume -> exclusion(volume.ordinal(), volume.content()).stream())
                .anyMatch(Exclusion.DIVERGED::equals);
        return diverged ? chosenByUser(asked) : choose(asked);
    }

    /**
     * Why the member would be out after a start. Its claim knows more than its job: only a running node can tell whether a
     * majority confirms its data.
     */
    private Optional<Exclusion> exclusion(int ordinal, VolumeContent content) {
        return content.rolledBack()
                ? Optional.of(Exclusion.ROLLED_BACK)
                : now.claim(ordinal)
                        .filter(claim -> content.memberId().equals(claim.memberId()))
                        .map(ClaimView::exclusion)
                        .filter(cause -> cause != Exclusion.FILES_MISSING);
    }

    /** Of different histories, the longest one is no better than the others. */
    private Action chosenByUser(Intent.Recovery asked) {
        return intact.stream().anyMatch(volume -> volume.ordinal() == asked.survivor())
                ? new AdvanceRecovery(Stage.CONVERTING, asked.survivor(), findings())
                : Recovering.reject(
                        "the members have different data, so set survivor to the pod whose data you want to keep: "
                                + findings());
    }

    /** The voters of the newest configuration on any volume. */
    private Set<String> newestVoters() {
        return intact.stream()
                .map(Volume::content)
                .max(Comparator.comparingLong(VolumeContent::epoch))
                .map(VolumeContent::voters)
                .orElse(Set.of());
    }

    private Action choose(Intent.Recovery asked) {
        Volume best = intact.stream()
                .max(Comparator.comparingLong(
                                (Volume volume) -> volume.content().lastSlot())
                        .thenComparing(Volume::ordinal, Comparator.reverseOrder()))
                .orElse(null);
        if (best == null) {
            return Recovering.reject("no volume has data of cluster " + clusterId + ": " + findings());
        }
        int survivor = asked.survivor() < 0 ? best.ordinal() : asked.survivor();
        boolean good = intact.stream()
                .anyMatch(volume -> volume.ordinal() == survivor
                        && volume.content().lastSlot() == best.content().lastSlot());
        return good
                ? new AdvanceRecovery(Stage.CONVERTING, survivor, findings())
                : Recovering.reject("the survivor must be " + now.name(best.ordinal()) + ", which has the most data: "
                        + findings());
    }

    private String findings() {
        return readings.isEmpty()
                ? "there are no volumes"
                : readings.stream().map(this::describe).collect(Collectors.joining("; "));
    }

    private String describe(VolumeJob job) {
        VolumeContent content = job.content();
        String text = content == null
                ? "cannot be read" + (job.text().isEmpty() ? "" : " (" + job.text() + ")")
                : content.clusterId() == null
                        ? "is empty"
                        : !content.clusterId().equals(clusterId)
                                ? "is of cluster " + content.clusterId()
                                : "has data up to log index " + content.lastSlot()
                                        + (content.removed() ? ", of a removed member" : "")
                                        + exclusion(job.ordinal(), content)
                                                .map(cause -> ", and is excluded as " + cause.text())
                                                .orElse("");
        return "the volume of " + now.name(job.ordinal()) + " " + text;
    }
}
