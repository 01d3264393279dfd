package dev.paxoskv.node.undo;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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

    /** Far more keys than a transaction has, because others can have the same hash. */
    private static final int MOST_MATCHES = 1000;

    /** The last change of a key. Another key that matches it does no harm, because each is compared again. */
    public record Mark(long revision, int keyHash) {}

    private static int hash(byte[] key) {
        CRC32C hash = new CRC32C();
        hash.update(key);
        return (int) hash.getValue();
    }

    /** @param written the differences that have a step */
    Gathered plus(List<Difference> written, boolean others) {
        List<Mark> all = new ArrayList<>(marks);
        written.forEach(each -> all.add(new Mark(each.origin().revision(), hash(each.key()))));
        return new Gathered(sizeWith(written.stream().map(Difference::undo).toList()), all, hasOthers || others);
    }

    PlanSize sizeWith(List<Step> steps) {
        PlanSize sum = size;
        for (Step step : steps) {
            sum = sum.plus(step);
        }
        return sum;
    }

    /** Returns the marked keys before the rest of a comparison. The window has a next key if too many match. */
    KeyWindow keys(Comparison rest, History history) {
        Comparison done = rest.done();
        KeyWindow window = new KeyWindow(done, MOST_MATCHES);
        if (marks.isEmpty()) {
            return window;
        }
        history.require(done.keys(), done.older(), Long.MAX_VALUE);
        Set<Integer> hashes = marks.stream().map(Mark::keyHash).collect(Collectors.toCollection(TreeSet::new));
        marks.stream()
                .mapToLong(Mark::revision)
                .filter(revision -> revision > history.boundary())
                .distinct()
                .forEach(revision -> history.view().keysChangedBy(revision, done.start(), rest.start(), key -> {
                    if (hashes.contains(hash(key))) {
                        window.add(key);
                    }
                }));
        window.addRecorded(history, key -> hashes.contains(hash(key)));
        return window;
    }
}
