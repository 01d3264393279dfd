package dev.paxoskv.node.archive;

import dev.paxoskv.node.snapshot.SnapshotSink;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges small segments, and deletes what is older than the retention. Used by one thread.
 *
 * <p>A file is deleted only after the file that takes its place was read and found intact. That file is a later snapshot or a
 * strictly larger segment, so two archivers never delete each other's last copy. A round deletes what an earlier round has
 * made superfluous, so a reader that lists the archive meanwhile sees one or the other.
 */
final class Housekeeping {
    private static final long SMALL_BYTES = 1 << 20;
    private static final long MERGED_BYTES = 8 << 20;
    private static final int FEWEST_TO_MERGE = 8;
    private static final int MOST_TO_MERGE = 600;

    /** No upload takes longer. */
    private static final Duration ABANDONED = Duration.ofDays(1);

    private final ArchiveFiles files;
    private final Retention retention;
    private final Consumer<String> failures;
    private final Set<Part> damaged = new HashSet<>();
    private Part.@Nullable Snapshot checked;

    Housekeeping(ArchiveFiles files, Retention retention, Consumer<String> failures) {
        this.files = files;
        this.retention = retention;
        this.failures = failures;
    }

    /** Deletes first, because the store may be full. */
    void run(Catalog catalog, long now) throws IOException {
        damaged.retainAll(Stream.concat(catalog.snapshots().stream(), catalog.segments().stream())
                .collect(Collectors.toSet()));
        long limit = retention.limit(now);
        long oldest = catalog.snapshots().isEmpty() ? 0 : expire(catalog, limit);
        checkNewestSnapshot(catalog);
        retention.renew(now);
        try {
            deleteContained(catalog.segments().stream()
                    .filter(each -> each.last() > oldest)
                    .toList());
            merge(catalog.chain().stream().filter(each -> each.last() > oldest).toList(), catalog.snapshots());
        } catch (NoSuchFileException _) {
            // another archiver does the same work
        }
    }

    /** Reads each new snapshot once: the archiver must not report points as restorable that rest on a damaged one. */
    private void checkNewestSnapshot(Catalog catalog) throws IOException {
        if (!catalog.snapshots().isEmpty() && !catalog.snapshots().getLast().equals(checked)) {
            boolean _ = isIntact(catalog.snapshots().getLast());
            checked = catalog.snapshots().getLast();
        }
    }

    /** Whether damage was found in the newest snapshot, or in the log after it. */
    boolean needsSnapshot(Catalog catalog) {
        Part.Snapshot newest = catalog.snapshots().getLast();
        return damaged.contains(newest)
                || catalog.chain().stream().anyMatch(each -> each.last() > newest.slot() && damaged.contains(each));
    }

    /** Deletes the leftovers of crashed archivers. */
    void deleteUnfinished(long now) throws IOException {
        files.store()
                .deleteUnfinished(
                        files.cluster().toString(), Instant.ofEpochMilli(now).minus(ABANDONED));
    }

    /** Keeps the newest snapshot before the limit, which the point at the limit needs. Returns the oldest slot. */
    private long expire(Catalog catalog, long limit) throws IOException {
        List<Part.Snapshot> snapshots = catalog.snapshots();
        Part.Snapshot oldest = snapshots.getFirst();
        List<Part> expired = new ArrayList<>();
        int base = 0;
        while (base + 1 < snapshots.size() && snapshots.get(base + 1).millis() <= limit) {
            base++;
        }
        if (base > 0 && isIntact(snapshots.get(base))) {
            expired.addAll(snapshots.subList(0, base));
        }
        catalog.segments().stream().filter(each -> each.last() <= oldest.slot()).forEach(expired::add);
        catalog.skips().stream().filter(each -> each.last() < oldest.slot()).forEach(expired::add);
        catalog.doubts().stream()
                .filter(each -> each.slot() <= oldest.slot() && each.toMillis() < oldest.millis())
                .forEach(expired::add);
        for (Part part : expired) {
            files.delete(part);
        }
        return oldest.slot();
    }

    private boolean isIntact(Part.Snapshot snapshot) throws IOException {
        try {
            if (!damaged.contains(snapshot)) {
                files.read(snapshot, SnapshotSink.NONE);
                return true;
            }
        } catch (ArchiveException damage) {
            found(snapshot, damage);
        } catch (NoSuchFileException _) {
            // another archiver has deleted it
        }
        return false;
    }

    private Optional<LogSegment> read(Part.Segment part) throws IOException {
        try {
            return damaged.contains(part) ? Optional.empty() : Optional.of(files.read(part));
        } catch (ArchiveException damage) {
            found(part, damage);
            return Optional.empty();
        }
    }

    private void found(Part part, ArchiveException damage) {
        damaged.add(part);
        failures.accept(String.valueOf(damage.getMessage()));
    }

    private void deleteContained(List<Part.Segment> segments) throws IOException {
        int start = 0;
        while (start < segments.size()) {
            Part.Segment outer = segments.get(start);
            int end = start + 1;
            while (end < segments.size() && segments.get(end).last() <= outer.last()) {
                end++;
            }
            if (end > start + 1 && read(outer).isPresent()) {
                for (Part.Segment inner : segments.subList(start + 1, end)) {
                    deleteIfShorter(inner, outer);
                }
            }
            start = end;
        }
    }

    private void deleteIfShorter(Part.Segment inner, Part.Segment outer) throws IOException {
        if (inner.last() - inner.first() < outer.last() - outer.first()) {
            files.delete(inner);
        }
    }

    /** A merged segment does not grow beyond a snapshot, or its oldest entries would never expire. */
    private void merge(List<Part.Segment> chain, List<Part.Snapshot> snapshots) throws IOException {
        NavigableSet<Long> bases =
                new TreeSet<>(snapshots.stream().map(Part.Snapshot::slot).toList());
        List<Part.Segment> group = new ArrayList<>();
        long bytes = 0;
        for (Part.Segment part : chain) {
            boolean small = part.bytes() < SMALL_BYTES && !damaged.contains(part);
            boolean fits = bytes + part.bytes() <= MERGED_BYTES && group.size() < MOST_TO_MERGE;
            if (!group.isEmpty() && !(small && fits && follows(part, group.getLast(), bases))) {
                mergeGroup(group);
                group.clear();
                bytes = 0;
            }
            if (small) {
                group.add(part);
                bytes += part.bytes();
            }
        }
        mergeGroup(group);
    }

    private static boolean follows(Part.Segment part, Part.Segment before, NavigableSet<Long> bases) {
        return part.first() <= before.last() + 1
                && bases.subSet(before.first(), before.last() + 1).isEmpty();
    }

    private void mergeGroup(List<Part.Segment> group) throws IOException {
        if (group.size() < FEWEST_TO_MERGE) {
            return;
        }
        List<LogSegment> segments = new ArrayList<>();
        for (Part.Segment part : group) {
            Optional<LogSegment> next = read(part);
            if (next.isEmpty()) {
                return;
            }
            if (!segments.isEmpty() && !next.get().continues(segments.getLast())) {
                found(part, files.unusable(part, "it does not continue the segment before it: the log entries differ"));
                return;
            }
            segments.add(next.get());
        }
        var _ = files.put(LogSegment.join(segments));
    }
}
