package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a member has rejected or throttled in the last minute. Only members see it, because it names the classes of all tenants.
 *
 * @param limits the cause of each limit by its name, since the member that asks may have a version without that limit
 * @param classes the limits of each throttled class in words, by its name
 * @param shortages the memory that clients have waited for
 */
public record Pressure(Map<String, String> limits, Map<String, String> classes, List<Shortage> shortages) {
    public static final Pressure NONE = new Pressure(Map.of(), Map.of(), List.of());

    /** On a busy node, a class also waits a little while it is below its limit. */
    private static final long NOTICED_WAIT_MILLIS = 1000;

    private static final double MIB = 1 << 20;

    /**
     * Memory of a port for which clients have waited.
     *
     * @param of "requests" or "answers"
     * @param holder the address of the client that held the most
     */
    public record Shortage(String port, String of, String holder, long heldBytes, long limitBytes) {
        private Alarm notice(String member, boolean namesClient) {
            return Alarm.warning(
                    "memory_wait",
                    String.format(
                            Locale.ROOT,
                            "In the last minute, %s waited a second or longer for the memory of the %s port on %s. %s held the most: %.1f of %.1f MiB.",
                            of,
                            port,
                            member,
                            namesClient ? "The client at " + holder : "One client",
                            heldBytes / MIB,
                            limitBytes / MIB),
                    "Check that client and its link, let it read large ranges in pages, or give the members more memory.");
        }
    }

    /** One notice for each shortage. Only administrators may know the addresses of clients. */
    public static Stream<Alarm> waits(List<ClusterStatus.Reported> members, boolean namesClients) {
        return members.stream()
                .flatMap(each -> each.pressure().shortages().stream()
                        .map(shortage -> shortage.notice(each.member().name(), namesClients)));
    }

    public static Pressure of(
            List<Limit> rejecting, List<RequestClass> classes, List<FlowLoad> flows, List<Shortage> shortages) {
        Set<String> held = flows.stream()
                .filter(flow -> flow.waiting() + flow.rejected() > 0 || flow.waitedMillis() >= NOTICED_WAIT_MILLIS)
                .map(FlowLoad::trafficClass)
                .collect(Collectors.toSet());
        return new Pressure(
                rejecting.stream().collect(Collectors.toMap(Limit::label, Limit::cause)),
                classes.stream()
                        .filter(rule ->
                                held.contains(rule.name()) && !limitsOf(rule).isEmpty())
                        .collect(Collectors.toMap(RequestClass::name, Pressure::limitsOf)),
                shortages);
    }

    private static String limitsOf(RequestClass rule) {
        StringJoiner limits = new StringJoiner(" and ");
        if (rule.maxRequestsPerSecond() > 0) {
            limits.add(rule.maxRequestsPerSecond() + (rule.maxRequestsPerSecond() == 1 ? " request" : " requests"));
        }
        if (rule.maxBytesPerSecond() > 0) {
            limits.add(rule.maxBytesPerSecond() + " bytes");
        }
        return limits.toString();
    }

    /** One notice for each limit, and for each class whose name the reader may know. */
    public static Stream<Alarm> notices(List<ClusterStatus.Reported> members, Predicate<String> knowsClass) {
        return Stream.concat(
                find(members, Pressure::limits)
                        .map(
                                limit -> Alarm.warning(
                                        "limit_reached",
                                        "In the last minute, %s rejected requests at the limit %s: %s."
                                                .formatted(limit.members(), limit.name(), limit.text()),
                                        "Find the busiest clients with paxoskv top. Slow them down, or give the members more memory, more CPU or faster disks.")),
                find(members, Pressure::classes)
                        .filter(rule -> knowsClass.test(rule.name()))
                        .map(rule -> Alarm.warning(
                                "class_throttled",
                                "In the last minute, %s delayed or rejected requests of the class %s, which is limited to %s per second on each member."
                                        .formatted(rule.members(), rule.name(), rule.text()),
                                "If this is not intended, raise the limit with paxoskv class set.")));
    }

    private record Found(String name, String text, String members) {
        Found and(Found other) {
            return new Found(name, text, members + ", " + other.members);
        }
    }

    private static Stream<Found> find(
            List<ClusterStatus.Reported> members, Function<Pressure, Map<String, String>> part) {
        Map<String, Found> found = new TreeMap<>();
        for (ClusterStatus.Reported each : members) {
            part.apply(each.pressure())
                    .forEach((name, text) -> found.merge(
                            name, new Found(name, text, each.member().name()), Found::and));
        }
        return found.values().stream();
    }
}
