package dev.paxoskv.node.server.insight;

import dev.paxoskv.node.statemachine.RequestClasses;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects and adds up the reports of who waits and who is rejected. */
public final class Flows {
    private static final Comparator<FlowLoad> WORST_FIRST = Comparator.comparingLong(FlowLoad::rejected)
            .thenComparingLong(FlowLoad::waitedMillis)
            .thenComparingLong(FlowLoad::waiting)
            .reversed();

    private Flows() {}

    /**
     * The flows that a user who is no administrator may see: its own, and the classes that name it or one of its roles. Others
     * would show the names and the load of other tenants.
     */
    public static List<FlowLoad> seenBy(User user, RequestClasses classes, List<FlowLoad> flows) {
        Set<String> own = classesOf(user, classes);
        return flows.stream()
                .filter(flow -> flow.user().equals(user.name()) || own.contains(flow.trafficClass()))
                .toList();
    }

    /** The names of the classes that name a user or one of its roles. */
    public static Set<String> classesOf(User user, RequestClasses classes) {
        return classes.all().stream()
                .filter(rule -> rule.users().contains(user.name()) || !Collections.disjoint(user.roles(), rule.roles()))
                .map(RequestClass::name)
                .collect(Collectors.toSet());
    }

    /** Adds up the same work of the same class or client. */
    static List<FlowLoad> worst(Stream<FlowLoad> flows, int limit) {
        Map<List<String>, FlowLoad> sums = flows.collect(Collectors.toMap(
                flow -> List.of(flow.trafficClass(), flow.user(), flow.address(), flow.work()),
                flow -> flow,
                Flows::sum));
        return sums.values().stream().sorted(WORST_FIRST).limit(limit).toList();
    }

    private static FlowLoad sum(FlowLoad a, FlowLoad b) {
        return new FlowLoad(
                a.trafficClass(),
                a.user(),
                a.address(),
                a.work(),
                a.waiting() + b.waiting(),
                a.delayed() + b.delayed(),
                a.waitedMillis() + b.waitedMillis(),
                a.rejected() + b.rejected());
    }
}
