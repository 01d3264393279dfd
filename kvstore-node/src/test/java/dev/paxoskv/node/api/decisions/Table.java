package dev.paxoskv.node.api.decisions;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the rows of {@code decisions.txt}, each in the same scene. */
final class Table {
    private static final Duration HANGS = Duration.ofMinutes(1);

    private final Scene scene;

    Table(Scene scene) {
        this.scene = scene;
    }

    /** Returns the cases in which an entrance decides otherwise than the table, or has another effect than the others. */
    List<String> deviations(Caller caller, List<Entrance> entrances) throws Exception {
        boolean authentication = caller != Caller.WHILE_DISABLED;
        scene.setUp(authentication);
        String before = scene.state();
        List<String> deviations = new ArrayList<>();
        for (Row row : Row.all()) {
            Map<Entrance, String> decisions = new LinkedHashMap<>();
            Map<Entrance, String> changes = new LinkedHashMap<>();
            for (Entrance entrance : entrances) {
                decisions.put(
                        entrance,
                        assertTimeoutPreemptively(
                                HANGS,
                                () -> entrance.decide(row, caller),
                                () -> entrance + " does not answer: " + row.name() + ", " + caller + "; before: "
                                        + deviations));
                String after = scene.state();
                changes.put(entrance, after.equals(before) ? "" : after);
                if (!after.equals(before)) {
                    scene.setUp(authentication);
                }
            }
            String problem = problem(caller.expected(row), decisions, changes);
            if (!problem.isEmpty()) {
                deviations.add(row.name() + ", " + caller + ": " + problem);
            }
        }
        return deviations;
    }

    private static String problem(String expected, Map<Entrance, String> decisions, Map<Entrance, String> changes) {
        boolean decided = expected.equals("-")
                ? !decisions.containsValue(Door.OK)
                : decisions.values().stream().allMatch(expected::equals);
        if (!decided) {
            return "expected " + expected + ", got " + decisions;
        }
        if (!expected.equals(Door.OK) && !changes.values().stream().allMatch(String::isEmpty)) {
            return "a rejected request had an effect: " + changes;
        }
        return new HashSet<>(changes.values()).size() == 1 ? "" : "the effects differ: " + changes;
    }
}
