package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.statemachine.store.Version;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiConsumer;

/**
 * Receives the versions of a state in any order, and passes them on in the order of their revisions: an external merge sort.
 * It sorts runs of some MiB in memory and writes them to a file in blocks. To merge the runs, it needs at most one block of
 * each in memory. A large value is a block by itself, and is in memory only when it is its turn. Not thread-safe.
 */
final class VersionSorter {
    private static final int RUN_BYTES = 8 << 20;
    private static final int BLOCK_BYTES = 64 << 10;
    private static final Comparator<StoredVersion> ORDER = Comparator.comparing(Position::of);

    private final StateFile file;
    private List<StoredVersion> run = new ArrayList<>();
    private int runBytes;
    private final List<Run> runs = new ArrayList<>();
    private long nextBlock;

    /** The position of a version in the order. */
    private record Position(long revision, int subRevision) implements Comparable<Position> {
        static Position of(StoredVersion stored) {
            return new Position(stored.version().modRevision(), stored.version().subRevision());
        }

        @Override
        public int compareTo(Position other) {
            int byRevision = Long.compare(revision, other.revision);
            return byRevision != 0 ? byRevision : Integer.compare(subRevision, other.subRevision);
        }
    }

    /**
     * Creates a sorter.
     *
     * @param file for temporary blocks
     */
    VersionSorter(StateFile file) {
        this.file = file;
    }

    void add(byte[] key, Version version) {
        StoredVersion stored = new StoredVersion(run.size(), key, version);
        run.add(stored);
        runBytes += stored.size();
        if (runBytes >= RUN_BYTES) {
            writeRun();
        }
    }

    private void writeRun() {
        run.sort(ORDER);
        Run written = new Run(nextBlock);
        List<StoredVersion> block = new ArrayList<>();
        int bytes = 0;
        for (StoredVersion each : run) {
            if (!block.isEmpty() && bytes + each.size() > BLOCK_BYTES) {
                writeBlock(written, block);
                block = new ArrayList<>();
                bytes = 0;
            }
            block.add(new StoredVersion(block.size(), each.key(), each.version()));
            bytes += each.size();
        }
        writeBlock(written, block);
        runs.add(written);
        run = new ArrayList<>();
        runBytes = 0;
    }

    private void writeBlock(Run written, List<StoredVersion> block) {
        written.addBlock(Position.of(block.getFirst()));
        file.put(nextBlock++, BlockFormat.encode(block));
        file.limitMemory();
    }

    /** Passes on all keys with their versions, in order. */
    void moveTo(BiConsumer<byte[], Version> receiver) {
        if (runs.isEmpty()) {
            run.sort(ORDER);
            run.forEach(each -> receiver.accept(each.key(), each.version()));
            return;
        }
        if (!run.isEmpty()) {
            writeRun();
        }
        PriorityQueue<Run> sources = new PriorityQueue<>(runs);
        while (!sources.isEmpty()) {
            Run least = sources.remove();
            StoredVersion next = least.take();
            receiver.accept(next.key(), next.version());
            if (!least.isAtEnd()) {
                sources.add(least);
            }
        }
    }

    /** A sorted part of the versions in the file. Removes the blocks that it reads. */
    private final class Run implements Comparable<Run> {
        /** The number of the next block to read. */
        private long block;

        /** The first version of that block and of each block after it. */
        private final Queue<Position> firsts = new ArrayDeque<>();

        /** The rest of the last block that was read. */
        private final Queue<StoredVersion> loaded = new ArrayDeque<>();

        Run(long firstBlock) {
            block = firstBlock;
        }

        void addBlock(Position firstOfBlock) {
            firsts.add(firstOfBlock);
        }

        boolean isAtEnd() {
            return loaded.isEmpty() && firsts.isEmpty();
        }

        /** Returns the next version. */
        StoredVersion take() {
            if (loaded.isEmpty()) {
                load();
            }
            return loaded.remove();
        }

        private void load() {
            byte[] content = file.get(block);
            if (content == null || !BlockFormat.isIntact(ByteBuffer.wrap(content))) {
                throw file.damaged("temporary block " + block + " is damaged");
            }
            loaded.addAll(BlockFormat.decode(content));
            firsts.remove();
            file.remove(block);
            block++;
        }

        private Position next() {
            return loaded.isEmpty() ? firsts.element() : Position.of(loaded.element());
        }

        @Override
        public int compareTo(Run other) {
            return next().compareTo(other.next());
        }
    }
}
