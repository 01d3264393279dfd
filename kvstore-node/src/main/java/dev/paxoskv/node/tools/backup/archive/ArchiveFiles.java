package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.data.snapshot.Frame;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.paxos.model.ClusterId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The files of one cluster in a store. Whatever is read is checked, and may be compressed or not. Thread-safe.
 *
 * @param compresses whether the snapshots and segments that it writes are compressed
 */
record ArchiveFiles(ArchiveStore store, ClusterId cluster, boolean compresses) {
    ArchiveFiles(ArchiveStore store, ClusterId cluster) {
        this(store, cluster, true);
    }

    String path(String name) {
        return cluster + "/" + name;
    }

    /** Returns the files of a directory whose names have this many numbers, with these numbers and their size. */
    <T> List<T> list(String directory, int count, BiFunction<long[], Long, T> part) throws IOException {
        List<T> parts = new ArrayList<>();
        for (ArchiveStore.Item item : store.list(path(directory))) {
            long[] numbers = Names.numbers(item.name());
            if (numbers.length == count) {
                parts.add(part.apply(numbers, item.bytes()));
            }
        }
        return parts;
    }

    Part.Segment put(LogSegment segment) throws IOException {
        byte[] content = compresses ? GzipOutput.ifShorter(segment.encode()) : segment.encode();
        Part.Segment part = segment.part(content.length);
        store.put(path(part.name()), content);
        return part;
    }

    /** Stores a snapshot. If the content throws, nothing changes. */
    void write(Part.Snapshot part, ArchiveStore.Content content) throws IOException {
        store.write(
                path(part.name()),
                !compresses
                        ? content
                        : out -> {
                            OutputStream plain = new GzipOutput(out);
                            content.writeTo(plain);
                            plain.close();
                        });
    }

    /** Creates a file that says everything with its name. */
    void mark(Part part) throws IOException {
        store.put(path(part.name()), new byte[0]);
    }

    void delete(Part part) throws IOException {
        store.delete(path(part.name()));
    }

    LogSegment read(Part.Segment part) throws IOException {
        LogSegment segment;
        try (InputStream in = store.read(path(part.name()))) {
            segment = LogSegment.decode(Unpacked.content(in.readNBytes(LogSegment.MOST_BYTES), LogSegment.MOST_BYTES));
        } catch (IllegalArgumentException | SnapshotException invalid) {
            throw unusable(part, String.valueOf(invalid.getMessage()));
        }
        requireOwn(part, segment.cluster(), segment.part(part.bytes()).equals(part));
        return segment;
    }

    /** Reads a snapshot to its end. */
    void read(Part.Snapshot part, SnapshotSink sink) throws IOException {
        try (InputStream stored = store.read(path(part.name()));
                InputStream in = Unpacked.of(stored)) {
            SnapshotHeader header = peek(in);
            requireOwn(
                    part,
                    header.genesis().cluster(),
                    header.slot() == part.slot() && header.revision() == part.revision());
            var _ = SnapshotFile.read(in, sink);
        } catch (SnapshotException invalid) {
            throw unusable(part, String.valueOf(invalid.getMessage()));
        }
    }

    /** Returns the header of a snapshot in a buffered stream, and leaves the stream at its start. */
    static SnapshotHeader peek(InputStream in) throws IOException {
        in.mark(2 * Frame.MAX_BYTES);
        SnapshotHeader header = SnapshotFile.header(in);
        in.reset();
        in.mark(0);
        return header;
    }

    private void requireOwn(Part part, ClusterId owner, boolean matchesName) {
        if (!owner.equals(cluster)) {
            throw unusable(part, "it belongs to cluster " + owner);
        }
        if (!matchesName) {
            throw unusable(part, "its content does not match its name");
        }
    }

    DamagedFileException unusable(Part part, String reason) {
        return new DamagedFileException(path(part.name()), reason);
    }
}
