package dev.paxoskv.node.server.api.decisions;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs the rows of {@code decisions.txt}, each in the same scene. */
final class Table {
    private static final Duration HANGS = Duration.ofMinutes(1);

    private final Scene scene;
    private final List<Row> rows;

    Table(Scene scene, List<Row> rows) {
        this.scene = scene;
        this.rows = rows;
    }

    /** Returns the cases in which an entrance decides otherwise than the table, or has another effect than the others. */
    List<String> deviations(Caller caller, List<Entrance> entrances) {
        boolean authentication = caller != Caller.WHILE_DISABLED;
        scene.setUp(authentication);
        List<String> before = scene.state();
        List<String> deviations = new ArrayList<>();
        for (Row row : rows) {
            Map<Entrance, String> decisions = new LinkedHashMap<>();
            Map<Entrance, String> changes = new LinkedHashMap<>();
            for (Entrance entrance :
                    entrances.stream().filter(each -> each.serves(row)).toList()) {
                decisions.put(
                        entrance,
                        assertTimeoutPreemptively(
                                HANGS,
                                () -> entrance.decide(row, caller),
                                () -> entrance + " does not answer: " + row.name() + ", " + caller + "; before: "
                                        + deviations));
                List<String> after = scene.state();
                changes.put(entrance, changed(before, after));
                if (!after.equals(before)) {
                    scene.setUp(authentication);
                }
            }
            String problem = problem(row, caller.expected(row), decisions, changes);
            if (!problem.isEmpty()) {
                deviations.add(row.name() + ", " + caller + ": " + problem);
            }
        }
        return deviations;
    }

    private static String changed(List<String> before, List<String> after) {
        return IntStream.range(0, after.size())
                .filter(part -> !after.get(part).equals(before.get(part)))
                .mapToObj(after::get)
                .collect(Collectors.joining(", "));
    }

    private static String problem(
            Row row, String expected, Map<Entrance, String> decisions, Map<Entrance, String> changes) {
        boolean decided = expected.equals("-")
                ? !decisions.containsValue(Door.OK)
                : decisions.values().stream().allMatch(expected::equals);
        if (!decided) {
            return "expected " + expected + ", got " + decisions;
        }
        boolean harmless = changes.values().stream().allMatch(change -> change.isEmpty() || change.equals(row.left()));
        if (!expected.equals(Door.OK) && !harmless) {
            return "a rejected request had an effect: " + changes;
        }
        return new HashSet<>(changes.values()).size() == 1 ? "" : "the effects differ: " + changes;
    }
}
