package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.data.snapshot.SnapshotSink;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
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
    private final Map<Part, String> damaged = new HashMap<>();

    /** The uncompressed sizes of the segments that a merge has read or written, by name. A listing has only the stored ones. */
    private final Map<String, Long> plainBytes = new HashMap<>();

    private Part.@Nullable Snapshot checked;

    Housekeeping(ArchiveFiles files, Retention retention, Consumer<String> failures) {
        this.files = files;
        this.retention = retention;
        this.failures = failures;
    }

    /** Deletes first, because the store may be full. */
    void run(Catalog catalog, long now) throws IOException {
        damaged.keySet()
                .retainAll(Stream.concat(catalog.snapshots().stream(), catalog.segments().stream())
                        .collect(Collectors.toSet()));
        plainBytes
                .keySet()
                .retainAll(catalog.segments().stream().map(Part::name).collect(Collectors.toSet()));
        long limit = retention.limit(now);
        long oldest = catalog.snapshots().isEmpty() ? 0 : expire(catalog, limit);
        checkNewestSnapshot(catalog);
        retention.renew(now);
        markStart(catalog, oldest);
        try {
            deleteContained(catalog.segments().stream()
                    .filter(each -> each.last() > oldest)
                    .toList());
            merge(catalog.chain().stream().filter(each -> each.last() > oldest).toList(), catalog.snapshots());
        } catch (NoSuchFileException _) {
            // another archiver does the same work
        }
        new Heads(files).deleteOld();
    }

    /** Records the slot of the oldest snapshot. An earlier record counts until it expires. */
    private void markStart(Catalog catalog, long oldest) throws IOException {
        if (oldest > 0 && catalog.starts().stream().noneMatch(start -> start.slot() == oldest)) {
            files.mark(new Part.Start(oldest));
        }
    }

    /** Describes the files that were found damaged and still exist. */
    List<String> damage() {
        return damaged.values().stream().sorted().toList();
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
        return damaged.containsKey(newest)
                || catalog.chain().stream().anyMatch(each -> each.last() > newest.slot() && damaged.containsKey(each));
    }

    /** Deletes the leftovers of crashed archivers. */
    void deleteUnfinished(long now) throws IOException {
        files.store()
                .deleteUnfinished(
                        files.cluster().toString(), Instant.ofEpochMilli(now).minus(ABANDONED));
    }

    /**
     * Keeps the newest snapshot before the limit, which the point at the limit needs, and all that follows. Without such a snapshot
     * nothing expires: the log before the oldest one may belong to a snapshot that is missing for a while.
     *
     * @return the slot of the oldest snapshot that remains
     */
    private long expire(Catalog catalog, long limit) throws IOException {
        List<Part.Snapshot> snapshots = catalog.snapshots();
        Part.Snapshot oldest = snapshots.getFirst();
        int index = 0;
        while (index + 1 < snapshots.size() && snapshots.get(index + 1).millis() <= limit) {
            index++;
        }
        Part.Snapshot base = index > 0 && isIntact(snapshots.get(index)) ? snapshots.get(index) : oldest;
        if (base.millis() > limit) {
            return base.slot();
        }
        List<Part> expired = new ArrayList<>();
        // These go before their snapshots, or a reader would report those as missing.
        catalog.starts().stream().filter(each -> each.slot() < base.slot()).forEach(expired::add);
        expired.addAll(snapshots.subList(0, snapshots.indexOf(base)));
        catalog.segments().stream().filter(each -> each.last() <= oldest.slot()).forEach(expired::add);
        catalog.skips().stream().filter(each -> each.last() < oldest.slot()).forEach(expired::add);
        catalog.doubts().stream()
                .filter(each -> each.slot() <= oldest.slot() && each.toMillis() < oldest.millis())
                .forEach(expired::add);
        assert !expired.contains(snapshots.getLast()) : "the newest snapshot never expires";
        for (Part part : expired) {
            files.delete(part);
        }
        return base.slot();
    }

    private boolean isIntact(Part.Snapshot snapshot) throws IOException {
        try {
            if (!damaged.containsKey(snapshot)) {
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
            return damaged.containsKey(part) ? Optional.empty() : Optional.of(files.read(part));
        } catch (ArchiveException damage) {
            found(part, damage);
            return Optional.empty();
        }
    }

    private void found(Part part, ArchiveException damage) {
        damaged.put(part, String.valueOf(damage.getMessage()));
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
            assert outer.first() <= inner.first() && inner.last() <= outer.last()
                    : "a merged segment has all slots of those that it replaces";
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
            boolean small = bytesOf(part) < SMALL_BYTES && !damaged.containsKey(part);
            boolean fits = bytes + bytesOf(part) <= MERGED_BYTES && group.size() < MOST_TO_MERGE;
            if (!group.isEmpty() && !(small && fits && follows(part, group.getLast(), bases))) {
                mergeGroup(group);
                group.clear();
                bytes = 0;
            }
            if (small) {
                group.add(part);
                bytes += bytesOf(part);
            }
        }
        mergeGroup(group);
    }

    private long bytesOf(Part.Segment part) {
        return plainBytes.getOrDefault(part.name(), part.bytes());
    }

    private static boolean follows(Part.Segment part, Part.Segment before, NavigableSet<Long> bases) {
        return part.first() <= before.last() + 1
                && bases.subSet(before.first(), before.last() + 1).isEmpty();
    }

    /** A segment is only rewritten with at least as much newer log, so each entry is uploaded a few times at most. */
    private void mergeGroup(List<Part.Segment> candidates) throws IOException {
        List<Part.Segment> group = new ArrayList<>(candidates);
        long bytes = group.stream().mapToLong(this::bytesOf).sum();
        while (!group.isEmpty() && 2 * bytesOf(group.getFirst()) > bytes) {
            bytes -= bytesOf(group.removeFirst());
        }
        if (group.size() < FEWEST_TO_MERGE) {
            return;
        }
        List<LogSegment> segments = new ArrayList<>();
        long joined = 0;
        for (Part.Segment part : group) {
            Optional<LogSegment> next = read(part);
            if (next.isEmpty()) {
                return;
            }
            plainBytes.put(part.name(), (long) next.get().size());
            joined += bytesOf(part);
            if (joined > MERGED_BYTES) {
                return; // the next round forms its groups with these sizes
            }
            if (!segments.isEmpty() && !next.get().continues(segments.getLast())) {
                found(part, files.unusable(part, "it does not continue the segment before it: the log entries differ"));
                return;
            }
            segments.add(next.get());
        }
        LogSegment merged = LogSegment.join(segments);
        assert merged.last() == group.getLast().last() && merged.continues(segments.getLast())
                : "a merge keeps each entry at its slot";
        plainBytes.put(files.put(merged).name(), (long) merged.size());
    }
}
