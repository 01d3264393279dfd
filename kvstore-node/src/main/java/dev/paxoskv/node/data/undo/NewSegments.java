package dev.paxoskv.node.data.undo;

import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.undo.Change;
import dev.paxoskv.node.undo.Erasures;
import dev.paxoskv.node.undo.OldValue;
import dev.paxoskv.node.undo.Recording;
import dev.paxoskv.node.undo.Span;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.h2.mvstore.Cursor;

/** Makes segments from the store, from other segments, and from the files of other members. Used by one thread. */
public final class NewSegments {
    /** The number of files that a merge reads at once. */
    static final int MERGED = 8;

    private static final KeyRange ALL = new KeyRange(new byte[0], null);

    private final UndoFiles files;
    private final Supplier<Erasures> erasures;
    private final LongSupplier random;
    private final LongSupplier mostBytes;
    private final Runnable beforeWork;

    /**
     * Creates a writer whose methods throw a {@link NoRoomException} for a file that is too large.
     *
     * @param beforeWork can end a long write with an exception
     */
    public NewSegments(
            UndoFiles files,
            Supplier<Erasures> erasures,
            LongSupplier random,
            LongSupplier mostBytes,
            Runnable beforeWork) {
        this.files = files;
        this.erasures = erasures;
        this.random = random;
        this.mostBytes = mostBytes;
        this.beforeWork = beforeWork;
    }

    /** A file, under its present name, of which only the changes after a revision count. */
    private record Input(SegmentFile file, String name, long after) {}

    /** Adds a segment with the next changes of the store. A revision that is too large for the memory is sorted on the disk. */
    public void record(Recording recording, long millis) throws IOException {
        SegmentFile.Recorded now = new SegmentFile.Recorded(millis, millis);
        try (Runs runs = new Runs()) {
            List<Change> run = recording.nextRun();
            if (recording.isComplete()) {
                add(writer -> write(run.iterator(), writer), recording.span(), now);
                return;
            }
            runs.add(writer -> write(run.iterator(), writer), recording.span(), 0);
            while (!recording.isComplete()) {
                Iterator<Change> next = recording.nextRun().iterator();
                runs.add(writer -> write(next, writer), recording.span(), 0);
            }
            add(writer -> merge(runs.inputs, writer), recording.span(), now);
        }
    }

    /** The temporary files of an external merge sort. */
    private final class Runs implements Closeable {
        private final List<Input> inputs = new ArrayList<>();
        private final List<PartFile> parts = new ArrayList<>();
        private final List<Integer> levels = new ArrayList<>();

        void add(Content content, Span span, int level) throws IOException {
            SegmentWriter writer = writer(mostBytes.getAsLong()
                    - parts.stream().mapToLong(PartFile::size).sum());
            parts.add(writer.file());
            try {
                content.writeTo(writer);
                inputs.add(new Input(
                        writer.finish(span, new SegmentFile.Recorded(0, 0)),
                        writer.file().name(),
                        0));
            } finally {
                writer.release();
            }
            levels.add(level);
            int from = levels.size() - MERGED;
            if (from >= 0 && levels.get(from) == level) {
                List<Input> last = List.copyOf(inputs.subList(from, inputs.size()));
                List<PartFile> merged = List.copyOf(parts.subList(parts.size() - MERGED, parts.size()));
                inputs.removeAll(last);
                levels.subList(from, levels.size()).clear();
                parts.removeAll(merged);
                try {
                    add(next -> merge(last, next), span, level + 1);
                } finally {
                    closeAll(merged);
                }
            }
        }

        @Override
        public void close() throws IOException {
            closeAll(parts);
        }

        private static void closeAll(List<PartFile> all) throws IOException {
            for (PartFile part : all) {
                part.close();
            }
        }
    }

    /** Replaces consecutive segments by one, which lacks the values that are erased by now. */
    public void merge(List<SegmentFile> segments) throws IOException {
        List<Input> inputs = new ArrayList<>();
        Span span = segments.getFirst().span();
        for (SegmentFile file : segments) {
            inputs.add(new Input(file, file.name(), inputs.isEmpty() ? 0 : span.last()));
            span = span.and(file.span());
        }
        add(
                writer -> merge(inputs, writer),
                span,
                segments.stream()
                        .map(SegmentFile::recorded)
                        .reduce(SegmentFile.Recorded::and)
                        .orElseThrow());
    }

    private void merge(List<Input> inputs, SegmentWriter writer) throws IOException {
        record Head(Change change, SegmentReader.Cursor rest, long after) {}
        PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::change, Change.BY_KEY));
        for (Input input : inputs) {
            SegmentReader.Cursor cursor =
                    new SegmentReader(files.disk(), beforeWork).new Cursor(input.file, input.name, ALL);
            Stream.ofNullable(cursor.next()).forEach(first -> heads.add(new Head(first, cursor, input.after)));
        }
        Erasures erased = erasures.get();
        for (Head head = heads.poll(); head != null; head = heads.poll()) {
            if (head.change.revision() > head.after) {
                writer.add(head.change, erased.previousOf(head.change, true));
            }
            Change next = head.rest.next();
            if (next != null) {
                heads.add(new Head(next, head.rest, head.after));
            }
        }
    }

    private void write(Iterator<Change> changes, SegmentWriter writer) throws IOException {
        Erasures erased = erasures.get();
        while (changes.hasNext()) {
            beforeWork.run();
            Change change = changes.next();
            writer.add(change, erased.previousOf(change, true));
        }
    }

    private interface Content {
        void writeTo(SegmentWriter writer) throws IOException;
    }

    private void add(Content content, Span span, SegmentFile.Recorded recorded) throws IOException {
        try (SegmentWriter writer = writer(mostBytes.getAsLong())) {
            content.writeTo(writer);
            SegmentFile file = writer.finish(span, recorded);
            writer.file().finish(file.name());
            files.add(file);
        }
    }

    private SegmentWriter writer(long room) throws IOException {
        return new SegmentWriter(files.disk(), files.cluster(), random.getAsLong(), room);
    }

    /** Rewrites a segment if it has a value that is erased. No file with that value remains, even if the rewrite fails. */
    public void purge(SegmentFile file) throws IOException {
        try {
            if (hasErasedValue(file)) {
                merge(List.of(file));
            }
        } catch (IOException e) {
            files.drop(file, Cut.Cause.SPACE);
            throw e;
        } finally {
            files.deleteReplaced(0);
        }
    }

    private boolean hasErasedValue(SegmentFile file) {
        for (Erasures.Erasure erasure : erasures.get().after(file.span().after())) {
            SegmentReader.Cursor cursor =
                    new SegmentReader(files.disk(), beforeWork).new Cursor(file, file.name(), erasure.keys());
            for (Change change = cursor.next(); change != null; change = cursor.next()) {
                OldValue previous = change.revision() <= erasure.revision()
                        ? change.previous().read(false)
                        : null;
                if (previous != null && !previous.isErased()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Checks all checksums of a segment. */
    public void verify(SegmentFile file) {
        new SegmentReader(files.disk(), beforeWork).verify(file, file.name());
    }

    /** Reads the file of another member. */
    public interface Remote {
        /** Returns at least one byte from a position. */
        byte[] read(long position) throws IOException;
    }

    /** Adds the file of another member, if it arrives intact. */
    public void copy(SegmentFile file, Remote remote) throws IOException {
        try (PartFile part = new PartFile(files.disk(), file.id())) {
            long end = file.bytes() - SegmentFile.TRAILER_BYTES;
            while (part.size() < end) {
                beforeWork.run();
                byte[] bytes = remote.read(part.size());
                part.append(bytes, (int) Math.min(bytes.length, end - part.size()));
            }
            part.append(file.trailer(), SegmentFile.TRAILER_BYTES);
            try {
                new SegmentReader(files.disk(), beforeWork).verify(file, part.name());
            } catch (UnreadableSegmentException damaged) {
                throw new IOException("the copy is damaged", damaged);
            }
            part.finish(file.name());
            files.add(file);
        }
    }
}
