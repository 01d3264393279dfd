package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.node.paxos.model.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the events between two statuses of a cluster. */
final class StatusChanges {
    private StatusChanges() {}

    /** Without an earlier status, returns the start of this node, the last election, and the alarms. */
    static List<Event> between(@Nullable ClusterStatus before, ClusterStatus after, long millis, long elapsedMillis) {
        List<Event> events = new ArrayList<>();
        for (ClusterStatus.Reported each : after.members()) {
            MemberStatus status = each.status();
            if (status != null
                    && (before == null
                            ? each.member().id().equals(after.node().member())
                            : hasStarted(before, each.member(), status, elapsedMillis))) {
                events.add(Event.info(
                        millis - status.uptimeMillis(), "member", each.member().name() + " started."));
            }
        }
        if (before != null) {
            members(before, after).forEach(text -> events.add(Event.info(millis, "member", text)));
        }
        List<Alarm> old = before == null ? List.of() : before.alarms();
        List<Alarm> current = after.alarms();
        without(current, old)
                .forEach(alarm -> events.add(new Event(millis, "alarm", alarm.severity(), alarm.problem(), null)));
        without(old, current)
                .filter(alarm -> isKnownToBeOver(alarm, after))
                .forEach(alarm -> events.add(Event.info(millis, "resolved", alarm.problem())));
        if (before == null || before.leader().isEmpty() || !before.ballot().equals(after.ballot())) {
            after.leader()
                    .flatMap(leader -> election(leader, after.ballot().round(), millis, before != null))
                    .ifPresent(events::add);
        }
        return events;
    }

    /** A member needs some time after its start until it answers. */
    private static boolean hasStarted(ClusterStatus before, Member member, MemberStatus status, long elapsedMillis) {
        return status.uptimeMillis()
                < before.find(member)
                        .map(ClusterStatus.Reported::status)
                        .map(MemberStatus::uptimeMillis)
                        .orElse(elapsedMillis + 10_000);
    }

    private static List<String> members(ClusterStatus before, ClusterStatus after) {
        List<String> changes = new ArrayList<>();
        for (ClusterStatus.Reported each : after.members()) {
            Member member = each.member();
            if (before.find(member)
                    .filter(old -> old.member().role() == member.role())
                    .isEmpty()) {
                changes.add(member.name() + " became a " + Vitals.lowerCase(member.role()) + ".");
            }
        }
        before.members().stream()
                .filter(old -> after.find(old.member()).isEmpty())
                .forEach(old -> changes.add(old.member().name() + " was removed from the cluster."));
        return changes;
    }

    private static Stream<Alarm> without(List<Alarm> all, List<Alarm> others) {
        return all.stream()
                .filter(alarm -> others.stream()
                        .noneMatch(other -> other.code().equals(alarm.code())
                                && Objects.equals(other.memberId(), alarm.memberId())));
    }

    /** The alarms of a member also disappear when it stops answering. */
    private static boolean isKnownToBeOver(Alarm alarm, ClusterStatus status) {
        return status.members().stream()
                .noneMatch(each ->
                        !each.reachable() && each.member().id().toString().equals(alarm.memberId()));
    }

    private static Optional<Event> election(ClusterStatus.Reported leader, long round, long millis, boolean isNew) {
        String text = leader.member().name() + " became the leader with ballot " + round;
        MemberStatus.Election own =
                leader.status() == null ? null : leader.status().election();
        if (own != null && own.round() == round) {
            return Optional.of(
                    Event.info(millis - own.millisAgo(), "election", text + ". It reports: " + own.reason() + "."));
        }
        return isNew ? Optional.of(Event.info(millis, "election", text + ".")) : Optional.empty();
    }
}
