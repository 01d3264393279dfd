package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The steps of the pages so far, while they fit one transaction. A URI has no room for their keys, so each step is a mark
 * by which any member finds it in the history again.
 *
 * @param marks empty for a diff, which only counts
 * @param hasOthers whether these pages also have keys that are skipped or kept
 */
public record Gathered(PlanSize size, List<Mark> marks, boolean hasOthers) {
    public static final Gathered NOTHING = new Gathered(PlanSize.EMPTY, List.of(), false);

    /** The last change of a key. Another key that matches it does no harm, because each is compared again. */
    public record Mark(long revision, int keyHash) {
        static Mark of(long revision, byte[] key) {
            CRC32C hash = new CRC32C();
            hash.update(key);
            return new Mark(revision, (int) hash.getValue());
        }
    }

    Gathered plus(List<Step> steps, boolean others, Comparison plan, History history) {
        List<Mark> all = new ArrayList<>(marks);
        steps.forEach(step -> all.add(Mark.of(history.lastChange(step.key(), plan.newer()), step.key())));
        return new Gathered(sizeWith(steps), all, hasOthers || others);
    }

    PlanSize sizeWith(List<Step> steps) {
        PlanSize sum = size;
        for (Step step : steps) {
            sum = sum.plus(step);
        }
        return sum;
    }

    /** Returns the marked keys before the rest of a comparison, in their order. */
    List<byte[]> keys(Comparison rest, History history) {
        Set<Mark> wanted = new HashSet<>(marks);
        TreeSet<byte[]> keys = new TreeSet<>(Keys.ORDER);
        for (long revision : marks.stream().mapToLong(Mark::revision).distinct().toArray()) {
            history.view().keysChangedBy(revision, rest.selection().start(), rest.start(), key -> {
                if (wanted.contains(Mark.of(revision, key))) {
                    keys.add(key);
                }
            });
        }
        return List.copyOf(keys);
    }
}
