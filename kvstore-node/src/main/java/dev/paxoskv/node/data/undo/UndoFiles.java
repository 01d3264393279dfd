package dev.paxoskv.node.data.undo;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.undo.Segment;
import dev.paxoskv.node.undo.Span;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * The segments of a member. None contains the revisions of another, but they can overlap and have gaps. Thread-safe; readers
 * never wait for a writer.
 */
public final class UndoFiles {

    /** Beyond this number, the oldest are deleted. It limits the memory for their trailers. */
    static final int MAX_SEGMENTS = 16_384;

    /** For this long, a request that has begun can still read a segment that a larger one has replaced. */
    private static final long REPLACED_NANOS = Duration.ofSeconds(30).toNanos();

    private static final Logger LOG = Logger.getLogger(UndoFiles.class);

    private final Disk disk;
    private final long cluster;
    private final LongSupplier nanoTime;
    private final SmallFile cutFile;
    private final Deque<Replaced> replaced = new ArrayDeque<>();
    private volatile List<SegmentFile> segments = List.of();
    private volatile long bytes;
    private volatile Cut cut = Cut.NONE;
    private Cut storedCut = Cut.NONE;

    private record Replaced(SegmentFile file, long sinceNanos) {}

    public UndoFiles(Disk disk, long cluster, LongSupplier nanoTime) {
        this.disk = disk;
        this.cluster = cluster;
        this.nanoTime = nanoTime;
        cutFile = new SmallFile(disk, "cut", cluster);
    }

    /** Finds the segments. It deletes those that are incomplete, damaged, replaced, or of another cluster. */
    public void load() throws IOException {
        try {
            storedCut = cutFile.read().map(Cut::decode).orElse(Cut.NONE);
        } catch (DamagedSegmentException _) {
            // it only explains where the history ends
        }
        cut = storedCut;
        List<SegmentFile> found = new ArrayList<>();
        for (String name : disk.list()) {
            if (name.endsWith(SegmentFile.SUFFIX)) {
                load(name).ifPresent(found::add);
            } else if (name.endsWith(SegmentFile.PART)) {
                delete(name);
            }
        }
        replaceAll(found);
        deleteReplaced(0);
    }

    private Optional<SegmentFile> load(String name) {
        byte[] trailer = new byte[SegmentFile.TRAILER_BYTES];
        try (Disk.File file = disk.open(name, Disk.Access.READ)) {
            long size = file.size();
            file.read(ByteBuffer.wrap(trailer), Math.max(0, size - trailer.length));
            SegmentFile found = SegmentFile.of(trailer)
                    .filter(each -> each.bytes() == size && each.name().equals(name))
                    .orElseThrow(
                            () -> new DamagedSegmentException(disk.path(name), "it does not end with its trailer"));
            if (found.cluster() == cluster) {
                return Optional.of(found);
            }
        } catch (IOException e) {
            LOG.warnf("cannot use the segment %s of the undo history: %s", name, Causes.of(e));
            if (!UnreadableSegmentException.isLoss(e)) {
                return Optional.empty();
            }
        }
        delete(name);
        return Optional.empty();
    }

    Disk disk() {
        return disk;
    }

    public long cluster() {
        return cluster;
    }

    /** In the order of their revisions. */
    public List<SegmentFile> segments() {
        return segments;
    }

    public List<Span> spans() {
        return segments.stream().map(SegmentFile::span).toList();
    }

    /** The size of all files. */
    public long bytes() {
        return bytes;
    }

    public Cut cut() {
        return cut;
    }

    /**
     * Returns the segments for one reader. Their scans throw an {@link UnreadableSegmentException}.
     *
     * @param beforeRead can end a long scan with an exception
     */
    public List<Segment> read(Runnable beforeRead) {
        return segments.stream()
                .map(new SegmentReader(disk, beforeRead)::segment)
                .toList();
    }

    /** Returns bytes of a file, for another member. */
    public byte[] read(long id, long position, int mostBytes) throws IOException {
        try (Disk.File file = disk.open(SegmentFile.name(id, SegmentFile.SUFFIX), Disk.Access.READ)) {
            ByteBuffer part = ByteBuffer.allocate(Math.clamp(file.size() - position, 0, mostBytes));
            file.read(part, position);
            return part.array();
        }
    }

    /** Adds a durable file, which replaces those whose revisions it has. */
    synchronized void add(SegmentFile file) {
        replaced.removeIf(each -> each.file.id() == file.id());
        replaceAll(Stream.concat(Stream.of(file), segments.stream().filter(each -> each.id() != file.id()))
                .toList());
    }

    /** Of files with the same revisions, the first one stays. */
    private synchronized void replaceAll(List<SegmentFile> files) {
        List<SegmentFile> sorted = files.stream()
                .sorted(Comparator.<SegmentFile>comparingLong(
                                each -> each.span().after())
                        .thenComparingLong(each -> -each.span().last()))
                .toList();
        List<SegmentFile> kept = new ArrayList<>();
        for (SegmentFile file : sorted) {
            if (kept.isEmpty() || !kept.getLast().span().contains(file.span())) {
                kept.add(file);
            } else {
                replaced.addLast(new Replaced(file, nanoTime.getAsLong()));
            }
        }
        publish(kept);
    }

    private void publish(List<SegmentFile> files) {
        segments = List.copyOf(files);
        bytes = Stream.concat(files.stream(), replaced.stream().map(Replaced::file))
                .mapToLong(SegmentFile::bytes)
                .sum();
    }

    /** Deletes the oldest files until the rest fits. */
    public void shrinkTo(long mostBytes) {
        if (bytes > mostBytes || segments.size() > MAX_SEGMENTS) {
            deleteReplaced(0);
            deleteOldest(_ -> bytes > mostBytes || segments.size() > MAX_SEGMENTS, Cut.Cause.SPACE);
        }
    }

    /** Deletes the files whose changes were all recorded before a time, and those that no request reads any more. */
    public void expire(long millis) {
        deleteReplaced(REPLACED_NANOS);
        deleteOldest(file -> file.recorded().lastMillis() < millis, Cut.Cause.RETENTION);
    }

    private synchronized void deleteOldest(Predicate<SegmentFile> isDue, Cut.Cause cause) {
        while (!segments.isEmpty() && isDue.test(segments.getFirst())) {
            drop(segments.getFirst(), cause);
        }
    }

    /** Deletes a segment, and returns whether it was still in use. */
    public synchronized boolean drop(SegmentFile file, Cut.Cause cause) {
        int index = segments.indexOf(file);
        if (index >= 0) {
            List<SegmentFile> rest = new ArrayList<>(segments);
            rest.remove(index);
            segments = List.copyOf(rest);
            bytes -= file.bytes();
            delete(file.name());
            cut = new Cut(file.span().last(), cause);
        }
        return index >= 0;
    }

    /** The changes up to a revision will be neither recorded nor copied. */
    public void skip(long revision, Cut.Cause cause) {
        cut = new Cut(revision, cause);
    }

    /** Stores the cause of the last cut, if that is new. Only one thread may call it. */
    public void storeCut() throws IOException {
        Cut now = cut;
        if (!now.equals(storedCut)) {
            storedCut = now;
            cutFile.write(now.encode());
        }
    }

    /** Deletes the files that were replaced at least this long ago. */
    synchronized void deleteReplaced(long nanos) {
        while (!replaced.isEmpty() && nanoTime.getAsLong() - replaced.getFirst().sinceNanos >= nanos) {
            SegmentFile file = replaced.removeFirst().file;
            bytes -= file.bytes();
            delete(file.name());
        }
    }

    private void delete(String name) {
        try {
            disk.delete(name);
        } catch (NoSuchFileException _) {
            // deleted by an administrator who needed space
        } catch (IOException e) {
            LOG.warnf("cannot delete %s; the next start tries again: %s", disk.path(name), Causes.of(e));
        }
    }
}
