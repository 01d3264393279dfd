package dev.paxoskv.node.tools.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Collects the first differences between two stores, as lines for people. */
final class Mismatches {
    static final int MOST = 20;

    private final List<String> lines = new ArrayList<>();

    static String both(Object source, Object target) {
        return source + " in the source, " + target + " in this cluster";
    }

    <K, V> void compare(
            Map<K, V> source, Map<K, V> target, Function<K, String> name, BiFunction<V, V, String> difference) {
        source.forEach((key, theirs) -> {
            V ours = target.get(key);
            if (!theirs.equals(ours)) {
                add(name.apply(key) + ": " + (ours == null ? "only in the source" : difference.apply(theirs, ours)));
            }
        });
        target.keySet().stream()
                .filter(key -> !source.containsKey(key))
                .forEach(key -> add(name.apply(key) + ": only in this cluster"));
    }

    void add(String line) {
        if (!isFull()) {
            lines.add(line);
        }
    }

    boolean isFull() {
        return lines.size() == MOST;
    }

    List<String> lines() {
        return List.copyOf(lines);
    }
}
