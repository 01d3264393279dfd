package dev.paxoskv.node.aging;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the connections of a client, and its calls by kind and outcome. Thread-safe. */
final class Tally {
    static final String OK = "ok";
    static final String INTERRUPTED = "interrupted";
    static final String FAILED = "failed";

    /** Not an outcome: the client has opened a connection. */
    static final String CONNECTED = "connected";

    /** Leader changes and the limit for snapshots explain a few failures. */
    private static final int MOST_FAILED_PERCENT = 5;

    private static final int TOO_FEW_TO_JUDGE = 10;
    private static final int REASON_LENGTH = 120;

    private final Map<String, Long> totals = new HashMap<>();
    private final Map<String, Long> reasons = new TreeMap<>();
    private final Map<String, Map<String, Long>> kinds = new TreeMap<>();

    synchronized void add(String kind, String outcome, long count) {
        totals.merge(outcome, count, Long::sum);
        kinds.computeIfAbsent(kind, _ -> new TreeMap<>()).merge(outcome, count, Long::sum);
    }

    synchronized void failed(String kind, String reason) {
        add(kind, FAILED, 1);
        reasons.merge(
                reason.substring(0, Math.min(reason.length(), REASON_LENGTH)).replaceAll("\\d{4,}", "N"),
                1L,
                Long::sum);
    }

    void connected() {
        add("all", CONNECTED, 1);
    }

    synchronized long total(String outcome) {
        return totals.getOrDefault(outcome, 0L);
    }

    synchronized long calls() {
        return total(OK) + total(INTERRUPTED) + total(FAILED);
    }

    /** Why these calls prove nothing, because the nodes have not served them. */
    synchronized List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (total(FAILED) * 100 > calls() * MOST_FAILED_PERCENT) {
            problems.add(total(FAILED) + " of " + calls() + " calls failed");
        }
        kinds.forEach((kind, outcomes) -> {
            if (!outcomes.containsKey(OK) && outcomes.getOrDefault(FAILED, 0L) > TOO_FEW_TO_JUDGE) {
                problems.add("no call of the kind " + kind + " succeeded");
            }
        });
        return problems;
    }

    @Override
    public synchronized String toString() {
        return "%,d calls over %,d connections; %,d canceled or cut, %,d failed%s"
                .formatted(
                        calls(),
                        total(CONNECTED),
                        total(INTERRUPTED),
                        total(FAILED),
                        reasons.entrySet().stream()
                                .sorted(Map.Entry.<String, Long>comparingByValue()
                                        .reversed())
                                .limit(3)
                                .map(reason -> "%n%14d x %s".formatted(reason.getValue(), reason.getKey()))
                                .collect(Collectors.joining()));
    }
}
