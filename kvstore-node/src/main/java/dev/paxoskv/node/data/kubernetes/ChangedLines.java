package dev.paxoskv.node.data.kubernetes;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares two texts of YAML, in the unified format of {@code diff -u}. */
public final class ChangedLines {
    private static final int CONTEXT_LINES = 3;

    /** The time and memory of Myers' algorithm grow with the square of the number of lines that differ. */
    static final int MAX_EDITS = 2000;

    /** The limit for each text, because a comparison holds several objects for each line. */
    static final int MAX_LINES = 200_000;

    /** Stands for the lines of a change that exceeds a limit. */
    public static final String TOO_LARGE =
            " # the values are too large to compare; print each with 'paxoskv get --decode --revision'\n";

    private ChangedLines() {}

    /** Returns lines that each have a line end. Beyond {@link #MAX_EDITS}, all lines count as replaced. */
    public static String between(String before, String after) {
        if (before.equals(after)) {
            return before.startsWith("#") ? " " + before : " # only the lease, managedFields or encoding differ\n";
        }
        if (before.lines().count() > MAX_LINES || after.lines().count() > MAX_LINES) {
            return TOO_LARGE;
        }
        List<String> old = before.lines().toList();
        List<String> current = after.lines().toList();
        Stream<String> lines = Stream.concat(
                old.stream().map(line -> "-" + line), current.stream().map(line -> "+" + line));
        try {
            if (!old.isEmpty() && !current.isEmpty()) {
                lines =
                        UnifiedDiffUtils.generateUnifiedDiff(
                                        "", "", old, DiffUtils.diff(old, current, new EditLimit()), CONTEXT_LINES)
                                .stream()
                                .skip(2); // the names of the files
            }
        } catch (Budget.ExceededException _) {
            // All lines count as replaced.
        }
        return lines.collect(Collectors.joining("\n", "", "\n"));
    }

    private static final class EditLimit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int edits, int most) {
            if (edits > MAX_EDITS) {
                throw new Budget.ExceededException();
            }
        }

        @Override
        public void diffEnd() {}
    }
}
