package dev.paxoskv.node.simulation.mutation;

import dev.paxoskv.node.simulation.mutation.MembershipDefects.Defect;
import java.util.List;

/** Defects of the times of revisions. */
final class TimeDefects {
    private static final String TIMES = "statemachine/RevisionTimes.java";
    private static final String RULE = "state-machine.md, times";

    private TimeDefects() {}

    static List<Defect> all() {
        return List.of(
                new Defect(
                        "stamps before all members know them",
                        RULE,
                        List.of(new Patch(
                                "paxos/CommandQueue.java",
                                "FeatureLevel.STAMPS.isIn(featureLevel) ? clock : null",
                                "clock"))),
                new Defect(
                        "a restart forgets the times",
                        RULE,
                        List.of(new Patch("statemachine/Revisions.java", "times = storedTimes;", ""))),
                new Defect(
                        "times follow a clock that goes back",
                        RULE,
                        List.of(new Patch(
                                TIMES, "long highest = Math.max(latest(), jumpMillis);", "long highest = 0;"))),
                new Defect(
                        "the state at a time has its whole second",
                        RULE,
                        List.of(new Patch(
                                TIMES, "new Found(span(index - 1).revision)", "new Found(span(index).revision)"))));
    }
}
