package dev.paxoskv.node.data.undo;

import java.util.List;

/**
 * Chooses segments to merge, so that a request opens few files. A merge at least doubles the weight of each of its inputs, so
 * a change is rewritten only a few times, and on a busy member once.
 *
 * @param mostWeight limits the time of a merge, and of a scan of its result
 * @param mostBytes limits what a lack of space deletes at once
 * @param mostMillis limits how long a change can outlast the retention
 */
public record MergePolicy(long mostWeight, long mostBytes, long mostMillis) {
    /** Returns the newest consecutive segments that are worth a merge; none if there are no such. */
    public List<SegmentFile> choose(List<SegmentFile> segments) {
        for (int end = segments.size(); end >= NewSegments.MERGED; end--) {
            List<SegmentFile> some = segments.subList(end - NewSegments.MERGED, end);
            if (isWorthwhile(some)) {
                return some;
            }
        }
        return List.of();
    }

    private boolean isWorthwhile(List<SegmentFile> some) {
        long weight = 0;
        long heaviest = 0;
        long bytes = 0;
        long reached = some.getFirst().span().after();
        for (SegmentFile file : some) {
            if (file.span().after() > reached) {
                return false;
            }
            reached = file.span().last();
            weight += file.weight();
            heaviest = Math.max(heaviest, file.weight());
            bytes += file.bytes();
        }
        return weight <= mostWeight
                && 2 * heaviest <= weight
                && bytes <= mostBytes
                && some.getLast().recorded().lastMillis()
                                - some.getFirst().recorded().firstMillis()
                        <= mostMillis;
    }
}
