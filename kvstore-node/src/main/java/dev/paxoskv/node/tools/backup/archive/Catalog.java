package dev.paxoskv.node.tools.backup.archive;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** What an archive had at one time, according to the names of its files. Immutable. */
public final class Catalog {
    private final Head head;
    private final List<Part.Snapshot> snapshots;
    private final List<Part.Segment> segments;
    private final List<Part.Skip> skips;
    private final List<Part.Doubt> doubts;
    private final List<Part.Start> starts;
    private final List<Part.Segment> chain = new ArrayList<>();
    private final List<RestoreWindow> windows = new ArrayList<>();
    private final List<Gap> gaps = new ArrayList<>();

    private Catalog(
            Head head,
            List<Part.Snapshot> snapshots,
            List<Part.Segment> segments,
            List<Part.Skip> skips,
            List<Part.Doubt> doubts,
            List<Part.Start> starts) {
        this.starts = sorted(starts, Comparator.comparingLong(Part.Start::slot));
        this.head = head;
        this.snapshots = sorted(
                snapshots, Comparator.comparingLong(Part.Snapshot::slot).thenComparingLong(Part.Snapshot::millis));
        this.segments =
                sorted(segments, Comparator.comparingLong(Part.Segment::first).thenComparingLong(each -> -each.last()));
        this.skips = List.copyOf(skips);
        this.doubts = sorted(doubts, Comparator.comparingLong(Part.Doubt::slot));
        for (Part.Segment segment : this.segments) {
            if (chain.isEmpty() || segment.last() > chain.getLast().last()) {
                chain.add(segment);
            }
        }
        findWindows();
        findGaps();
    }

    /** Lists the files in the opposite order of their writing, so that it sees all that an earlier one depends on. */
    static Catalog of(ArchiveFiles files) throws IOException {
        Head head = new Heads(files).read();
        List<Part.Segment> segments = segments(files);
        Catalog catalog = of(files, head, segments);
        if (catalog.gaps.stream().noneMatch(gap -> gap.cause() == Gap.Cause.MISSING)) {
            return catalog;
        }
        // A listing is not atomic: of two new files, it may show only the later one.
        long end = catalog.storedUpTo();
        return of(
                files,
                head,
                segments(files).stream().filter(each -> each.first() <= end).toList());
    }

    private static Catalog of(ArchiveFiles files, Head head, List<Part.Segment> segments) throws IOException {
        return new Catalog(
                head,
                files.list(Part.Snapshot.DIRECTORY, 3, (n, bytes) -> new Part.Snapshot(n[0], n[1], n[2], bytes)),
                segments,
                files.list(Part.Skip.DIRECTORY, 2, (n, _) -> new Part.Skip(n[0], n[1])),
                files.list(Part.Doubt.DIRECTORY, 3, (n, _) -> new Part.Doubt(n[0], n[1], n[2])),
                files.list(Part.Start.DIRECTORY, 1, (n, _) -> new Part.Start(n[0])));
    }

    private static List<Part.Segment> segments(ArchiveFiles files) throws IOException {
        return files.list(Part.Segment.DIRECTORY, 3, (n, bytes) -> new Part.Segment(n[0], n[1], n[2], bytes));
    }

    private static <T> List<T> sorted(List<T> parts, Comparator<T> order) {
        return parts.stream().sorted(order).toList();
    }

    private void findWindows() {
        Deque<Part.Snapshot> bases = new ArrayDeque<>(snapshots);
        Deque<Part.Segment> log = new ArrayDeque<>(chain);
        while (!bases.isEmpty()) {
            long start = bases.getFirst().slot();
            long end = start;
            long toMillis = bases.getFirst().millis();
            List<Part.Segment> following = new ArrayList<>();
            while (!log.isEmpty() && log.getFirst().first() <= end + 1) {
                Part.Segment segment = log.removeFirst();
                if (segment.last() > end) {
                    following.add(segment);
                    end = segment.last();
                    toMillis = Math.max(toMillis, segment.millis());
                }
            }
            List<Part.Snapshot> inside = new ArrayList<>();
            while (!bases.isEmpty() && bases.getFirst().slot() <= end) {
                inside.add(bases.removeFirst());
            }
            if (start <= head.slot() && head.slot() <= end) {
                toMillis = Math.max(toMillis, head.millis());
            }
            assert windows.isEmpty() || windows.getLast().lastSlot() < start : "windows do not overlap";
            windows.add(new RestoreWindow(List.copyOf(inside), List.copyOf(following), toMillis));
        }
    }

    private void findGaps() {
        long stored = storedUpTo();
        for (int i = 0; i < windows.size(); i++) {
            RestoreWindow before = windows.get(i);
            RestoreWindow after = i + 1 < windows.size() ? windows.get(i + 1) : null;
            long first = before.lastSlot() + 1;
            long last = after == null ? stored : after.firstSlot() - 1;
            if (after != null || first <= last) {
                long toMillis = after == null ? 0 : after.fromMillis();
                gaps.add(new Gap(first, Math.max(first, last), before.toMillis(), toMillis, cause(first, stored)));
            }
        }
    }

    private Gap.Cause cause(long slot, long stored) {
        if (skips.stream().anyMatch(skip -> skip.first() <= slot && slot <= skip.last())) {
            return Gap.Cause.SKIPPED;
        }
        return slot > stored ? Gap.Cause.PENDING : Gap.Cause.MISSING;
    }

    /** The last slot that an archiver has stored or skipped, even if its file is lost. */
    long storedUpTo() {
        return Math.max(head.slot(), resumeAfter());
    }

    /** The slot after which an archiver continues; 0 for a new archive. */
    long resumeAfter() {
        long skipped = skips.stream().mapToLong(Part.Skip::last).max().orElse(0);
        long logged = chain.isEmpty() ? 0 : chain.getLast().last();
        return Math.max(
                Math.max(skipped, logged),
                snapshots.isEmpty() ? 0 : snapshots.getFirst().slot());
    }

    /** Whether the end of the log can be restored. */
    boolean reachesTheEnd() {
        return !windows.isEmpty() && windows.getLast().lastSlot() >= storedUpTo();
    }

    /** Whether the loss of the newest segments would show as a gap. */
    public boolean knowsItsEnd() {
        return !head.equals(Head.NONE);
    }

    /** The newest restorable time. Needs a window. */
    public long endMillis() {
        return windows.getLast().toMillis();
    }

    /** Describes the loss of the oldest snapshot, if it is lost. */
    public Optional<String> missingBase() {
        return starts.stream()
                .findFirst()
                .filter(start -> snapshots.isEmpty()
                        || start.slot() < snapshots.getFirst().slot())
                .map(start -> "the oldest snapshot, of log index " + start.slot()
                        + ", is missing. Put it back, or delete the file " + start.name()
                        + " to give up the points that need it");
    }

    /** Describes each loss of files that the names of the others reveal. */
    public List<String> losses() {
        List<String> losses = new ArrayList<>();
        gaps.stream()
                .filter(gap -> gap.cause() == Gap.Cause.MISSING)
                .forEach(gap -> losses.add("there is a gap " + gap.text()));
        missingBase().ifPresent(losses::add);
        if (!knowsItsEnd()) {
            losses.add(Head.LOST);
        }
        return losses;
    }

    List<Part.Start> starts() {
        return starts;
    }

    Optional<Gap> gapAfter(RestoreWindow window) {
        return gaps.stream().skip(windows.indexOf(window)).findFirst();
    }

    Head head() {
        return head;
    }

    /** The windows, by slot. */
    public List<RestoreWindow> windows() {
        return Collections.unmodifiableList(windows);
    }

    /** The gap after each window that has one. */
    public List<Gap> gaps() {
        return Collections.unmodifiableList(gaps);
    }

    /** The times that have no certain state. */
    public List<Part.Doubt> doubts() {
        return doubts;
    }

    /** All snapshots, by slot. */
    public List<Part.Snapshot> snapshots() {
        return snapshots;
    }

    /** All segments, by their first slot; the longest first. */
    public List<Part.Segment> segments() {
        return segments;
    }

    /** The segments that no other one contains, by slot. */
    List<Part.Segment> chain() {
        return Collections.unmodifiableList(chain);
    }

    List<Part.Skip> skips() {
        return skips;
    }

    /** The size of all files. */
    public long bytes() {
        return snapshots.stream().mapToLong(Part.Snapshot::bytes).sum()
                + segments.stream().mapToLong(Part.Segment::bytes).sum();
    }
}
