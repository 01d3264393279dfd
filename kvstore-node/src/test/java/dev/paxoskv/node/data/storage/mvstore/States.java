package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Compares states, version by version. */
final class States {
    private static final byte[] FIRST = {};

    private States() {}

    /** Returns the state after this many slots of the {@link Workload}. */
    static StateView after(long slots) {
        return after(slots, WritePattern.SPREAD);
    }

    static StateView after(long slots, WritePattern pattern) {
        MemoryStateStore state = new MemoryStateStore();
        for (long slot = 1; slot <= slots; slot++) {
            Workload.apply(slot, state, pattern);
        }
        return state;
    }

    /** Returns the differences between two states. */
    static List<String> differences(StateView expected, StateView actual) {
        List<String> differences = new ArrayList<>();
        compare("current versions", expected.range(FIRST, null), actual.range(FIRST, null), differences);
        compare(
                "all versions",
                expected.versions(FIRST, Long.MAX_VALUE, null),
                actual.versions(FIRST, Long.MAX_VALUE, null),
                differences);
        if (expected.size() != actual.size() || expected.versionCount() != actual.versionCount()) {
            differences.add("the sizes differ");
        }
        return differences;
    }

    /** Returns the differences that reads and watches at or above a compacted revision can see. */
    static List<String> differencesFrom(long compacted, StateView expected, StateView actual) {
        List<String> differences = new ArrayList<>();
        compare("current versions", expected.range(FIRST, null), actual.range(FIRST, null), differences);
        compare(
                "revision " + compacted,
                expected.at(compacted).range(FIRST, null),
                actual.at(compacted).range(FIRST, null),
                differences);
        compare("changes from " + compacted, expected.changes(compacted, 0), actual.changes(compacted, 0), differences);
        if (expected.size() != actual.size() || expected.versionCount() < actual.versionCount()) {
            differences.add("the sizes differ");
        }
        return differences;
    }

    private static void compare(String map, VersionCursor expected, VersionCursor actual, List<String> differences) {
        while (expected.next()) {
            if (!actual.next()) {
                differences.add(map + " ends before " + text(expected));
                return;
            }
            if (!Arrays.equals(expected.key(), actual.key())
                    || !expected.version().equals(actual.version())) {
                differences.add(map + " has " + text(actual) + " instead of " + text(expected));
            }
        }
        if (actual.next()) {
            differences.add(map + " continues with " + text(actual));
        }
    }

    private static String text(VersionCursor at) {
        return new String(at.key(), StandardCharsets.UTF_8) + "@" + at.version().modRevision();
    }
}
