package dev.paxoskv.node.server.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.undo.Selection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The model: every change that was ever made, in a list. */
final class FullHistory {
    /** @param value null for a deletion */
    record Write(
            long revision,
            long millis,
            @Nullable String user,
            String key,
            @Nullable String value) {}

    final List<Write> writes = new ArrayList<>();
    final Map<String, String> current = new TreeMap<>();

    /** By key: the revision up to which replaced values are erased. */
    final Map<String, Long> erased = new HashMap<>();

    private final Map<String, List<Write>> byKey = new TreeMap<>();
    long revision = 1;

    void add(Write write) {
        writes.add(write);
        byKey.computeIfAbsent(write.key, _ -> new ArrayList<>()).add(write);
        current.compute(write.key, (_, _) -> write.value);
        revision = write.revision;
    }

    void erase(String prefix) {
        byKey.keySet().stream().filter(key -> key.startsWith(prefix)).forEach(key -> erased.put(key, revision));
    }

    private @Nullable String valueAt(String key, long at) {
        List<Write> all = byKey.getOrDefault(key, List.of());
        Write last = all.stream().filter(each -> each.revision <= at).reduce(null, (_, later) -> later);
        boolean isErased =
                all.stream().anyMatch(each -> each.revision > at && each.revision <= erased.getOrDefault(key, 0L));
        return last == null || last.value == null ? null : isErased ? "erased" : last.value;
    }

    List<String> state(String prefix, long at) {
        return byKey.keySet().stream()
                .filter(key -> key.startsWith(prefix) && valueAt(key, at) != null)
                .map(key -> key + "=" + valueAt(key, at))
                .toList();
    }

    List<String> versions(String key) {
        return byKey.getOrDefault(key, List.of()).reversed().stream()
                .map(each -> origin(each) + " " + valueAt(key, each.revision))
                .toList();
    }

    static String origin(Write write) {
        return write.revision + " " + write.millis / 1000 * 1000 + " " + write.user;
    }

    List<Write> changes(Selection selection, long after) {
        return writes.stream()
                .filter(each -> each.revision > after && has(selection, each.key) && isSelected(selection, each))
                .toList();
    }

    private static boolean has(Selection selection, String key) {
        String prefix = new String(selection.prefix(), UTF_8);
        return selection.oneKey() ? key.equals(prefix) : key.startsWith(prefix);
    }

    private static boolean isSelected(Selection selection, Write write) {
        return write.revision <= selection.lastUndone()
                && (selection.author() == null || selection.author().equals(write.user));
    }

    List<String> plan(long older, long newer, Selection selection) {
        List<String> lines = new ArrayList<>();
        byKey.forEach((key, all) -> {
            List<Write> period = all.stream()
                    .filter(each -> each.revision > older && each.revision <= newer)
                    .toList();
            List<Write> run = period.reversed().stream()
                    .dropWhile(each -> !isSelected(selection, each))
                    .takeWhile(each -> isSelected(selection, each))
                    .limit(selection.onlyDeleted() && !selection.isPartial() ? 1 : Long.MAX_VALUE)
                    .toList();
            if (!has(selection, key) || run.isEmpty()) {
                return;
            }
            String before = valueAt(key, run.getLast().revision - 1);
            String after = valueAt(key, newer);
            boolean isErased = Arrays.asList(before, after).contains("erased");
            if ((isErased || !Objects.equals(before, after)) && (after == null || !selection.onlyDeleted())) {
                lines.add(key + " " + (isErased ? "erased" : before + ">" + after) + " "
                        + !isSelected(selection, period.getLast()) + " " + origin(period.getLast()));
            }
        });
        return lines;
    }

    long revisionAt(long millis) {
        return writes.stream()
                .filter(each -> each.millis < millis)
                .mapToLong(Write::revision)
                .max()
                .orElse(1);
    }
}
