package dev.paxoskv.node.tools.members;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The steps after which the members of some zones are the only voters. They follow from the state of the cluster alone,
 * so a new plan completes or reverses an interrupted one.
 */
public final class Switchover {
    /** The fewest voters that tolerate a failure. */
    private static final int TOLERANT_SIZE = 3;

    private final ClusterInfo cluster;
    private final List<String> zones;
    private final Map<String, Placed> placements = new HashMap<>();
    private final Set<String> fit = new HashSet<>();

    public enum Action {
        PROMOTE,
        TRANSFER,
        DEMOTE
    }

    public record Step(Action action, MemberInfo member) {
        public String text() {
            return switch (action) {
                case PROMOTE -> "promote " + member.name();
                case TRANSFER -> "transfer the leadership to " + member.name();
                case DEMOTE -> "demote " + member.name();
            };
        }
    }

    /** Takes the leader's view of the cluster, if possible, and the status of all members. */
    public Switchover(ClusterInfo cluster, StatusReport status, List<String> zones) {
        this.cluster = cluster;
        this.zones = List.copyOf(zones);
        for (StatusReport.Reported member : status.members()) {
            if (member.placement() != null && !member.placement().equals(Placed.NOWHERE)) {
                placements.put(member.memberId(), member.placement());
            }
            StatusReport.Own own = member.status();
            if (own != null
                    && own.report().ready()
                    && own.report().space().state().equals("ok")) {
                fit.add(member.memberId());
            }
        }
    }

    /** The zones of the new voters, for messages. */
    public String site() {
        return (zones.size() == 1 ? "zone " : "zones ") + String.join(", ", zones);
    }

    /** The voters after the last step. */
    public List<MemberInfo> voters() {
        return members(this::isInZone);
    }

    /**
     * Returns the steps in their order.
     *
     * @param force whether the zones may be too small to tolerate a failure
     * @throws OperationFailure for an obstacle that would stop them midway, where the quorum can need both sites
     */
    public List<Step> steps(boolean force) {
        requireNone(
                member -> placement(member).zone().isEmpty(),
                "the zone of these members is unknown; start them with --member-zone, or remove them");
        List<MemberInfo> leaving = members(member -> ClusterInfo.isVoter(member) && !isInZone(member));
        zones.forEach(this::requireMembers);
        requireSize(force ? 0 : Math.min(TOLERANT_SIZE, leaving.size()));
        Predicate<MemberInfo> joins = member -> isInZone(member) && !ClusterInfo.isVoter(member);
        requireNone(
                joins.and(member -> !isFit(member)),
                "these learners are down, not ready or short of space; repair or remove them");
        List<Step> steps = new ArrayList<>();
        members(joins).forEach(member -> steps.add(new Step(Action.PROMOTE, member)));
        if (!leaving.isEmpty()) {
            requireLevel();
            MemberInfo successor = successor();
            if (cluster.member(cluster.leader()).filter(this::isInZone).isEmpty()) {
                steps.add(new Step(Action.TRANSFER, successor));
            }
            // a voter that is down only makes the quorum larger, so it goes first
            leaving.stream()
                    .sorted(Comparator.comparing(this::isFit))
                    .forEach(member -> steps.add(new Step(Action.DEMOTE, member)));
        }
        return steps;
    }

    /**
     * Takes the steps, and returns the last epoch. Each step names the epoch of the one before it, so the change of another
     * administrator ends the switchover.
     */
    public long take(ClusterChanges changes, List<Step> steps) {
        long epoch = cluster.epoch();
        try {
            for (Step step : steps) {
                changes.say(step.text());
                switch (step.action()) {
                    case PROMOTE -> epoch = changes.promote(cluster, step.member(), epoch);
                    case TRANSFER -> changes.transfer(step.member().memberId());
                    case DEMOTE -> epoch = changes.demote(cluster, step.member(), epoch);
                }
            }
        } catch (OperationFailure | PaxosKvException failure) {
            changes.say("the switchover is incomplete, and the quorum may need both sites: repeat the command, or name"
                    + " the old zones to go back");
            throw failure;
        }
        return epoch;
    }

    /** Whether the voters tolerate a failure before the steps, but not after them. */
    public boolean losesTolerance() {
        return voters().size() < TOLERANT_SIZE && members(ClusterInfo::isVoter).size() >= TOLERANT_SIZE;
    }

    /** A misspelled zone among several would leave its members out unnoticed. */
    private void requireMembers(String zone) {
        if (members(member -> placement(member).zone().equals(zone)).isEmpty()) {
            List<String> known = placements.values().stream()
                    .map(Placed::zone)
                    .distinct()
                    .sorted()
                    .toList();
            throw new OperationFailure(
                    Kind.NOT_FOUND, "no member is in zone '" + zone + "'; the zones are " + String.join(", ", known));
        }
    }

    private void requireSize(int least) {
        if (voters().size() < least) {
            throw refusal(site() + (zones.size() == 1 ? " has" : " have")
                    + " too few members to tolerate a failure; add members there, or give --force");
        }
    }

    /** A leader that has not raised the level by itself can demote only while all members answer. */
    private void requireLevel() {
        if (!FeatureLevel.FOLLOW.isIn(cluster.node().featureLevel())) {
            requireNone(member -> !isFit(member), "the upgrade is not finished, and these members are not healthy");
        }
    }

    private MemberInfo successor() {
        List<MemberInfo> able = members(member -> isInZone(member) && isFit(member));
        if (able.size() <= voters().size() / 2) {
            throw refusal("the healthy members of " + site() + " would be no quorum; repair the others");
        }
        return able.stream()
                .max(Comparator.comparingInt(member -> placement(member).leaderPriority()))
                .orElseThrow();
    }

    private void requireNone(Predicate<MemberInfo> obstacle, String text) {
        List<String> names = members(obstacle).stream().map(MemberInfo::name).toList();
        if (!names.isEmpty()) {
            throw refusal(text + ": " + String.join(", ", names));
        }
    }

    private static OperationFailure refusal(String reason) {
        return new OperationFailure(Kind.CONFLICT, "nothing was changed, because " + reason);
    }

    /** Leaves out reserved members that have not started. */
    private List<MemberInfo> members(Predicate<MemberInfo> wanted) {
        return cluster.members().stream()
                .filter(member -> ClusterInfo.isVoter(member)
                        || isFit(member)
                        || !member.httpAddress().isEmpty())
                .filter(wanted)
                .sorted(Comparator.comparing(MemberInfo::name))
                .toList();
    }

    private boolean isFit(MemberInfo member) {
        return fit.contains(member.memberId());
    }

    private boolean isInZone(MemberInfo member) {
        return zones.contains(placement(member).zone());
    }

    private Placed placement(MemberInfo member) {
        return placements.getOrDefault(member.memberId(), Placed.NOWHERE);
    }
}
