package dev.paxoskv.node.tools.undo.kubernetes;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The keys to write back, and what users must know before.
 *
 * @param stages in the order of execution; controllers need time to see each one before the next
 * @param targetStage the index of the stage that has only the target; null if the target is back already
 * @param counts the number of objects, by resource and outcome
 * @param losses what cannot return, or will not work, and why
 * @param warnings what returns, but may surprise
 */
public record UndoPlan(
        List<Stage> stages,
        @Nullable Integer targetStage,
        SortedMap<String, Map<Outcome, Long>> counts,
        List<String> losses,
        List<Warning> warnings) {

    /** One generation of objects. The keys of a group belong in one transaction. */
    public record Stage(List<List<byte[]>> groups) {}

    /** Returns the number of keys in the stages, which can include lost objects. */
    public long writes() {
        return stages.stream()
                .flatMap(stage -> stage.groups().stream())
                .mapToLong(List::size)
                .sum();
    }

    /** Whether each object that the deletion has removed returns, or is not needed. */
    public boolean isComplete() {
        return losses.isEmpty() && warnings.stream().noneMatch(Warning::isOmission);
    }

    /**
     * A warning about some objects. If it has none, it is about the whole plan.
     *
     * @param isOmission whether the objects do not return
     */
    public record Warning(List<ObjectKey> objects, String text, boolean isOmission) {
        /** Returns a line that names at most this many objects. */
        public String line(int limit) {
            String names =
                    objects.stream().limit(limit).map(ObjectKey::toString).collect(Collectors.joining(", "));
            String more = objects.size() > limit ? " and " + (objects.size() - limit) + " more" : "";
            return objects.isEmpty() ? text : names + more + ": " + text;
        }
    }

    /** What the plan does with an object. */
    public enum Outcome {
        RESTORE,
        /** It exists, and is left as it is. */
        KEEP,
        /** A controller creates it anew, or it would have expired. */
        SKIP,
        /** It cannot return, or it is written but will not work. */
        LOST
    }
}
