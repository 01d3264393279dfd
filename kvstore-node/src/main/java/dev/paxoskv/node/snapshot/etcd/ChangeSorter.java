package dev.paxoskv.node.snapshot.etcd;

import dev.paxoskv.node.statemachine.Version;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Turns versions in any order into the records of etcd's bucket of all changes, in the order of their revisions: an external
 * merge sort. It has one run in memory while it receives versions, and a small buffer for each run while it merges. For one
 * thread.
 */
final class ChangeSorter {
    static final int RUN_BYTES = 16 << 20;

    /** An estimate of the memory for a record, without its bytes. */
    private static final int RECORD_BYTES = 80;

    private final ScratchFile file;
    private final int runBytes;
    private final List<Unsorted> run = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private long bytes;
    private long count;

    /** A deletion comes before the put with the same sub-revision: see {@link ReadableChanges}. */
    private record Position(long revision, int subRevision, boolean isPut) {
        static final Comparator<Position> ORDER = Comparator.comparingLong(Position::revision)
                .thenComparingInt(Position::subRevision)
                .thenComparing(Position::isPut);
    }

    private record Unsorted(Position position, byte[] value) {}

    private record Run(long start, int count) {}

    ChangeSorter(ScratchFile file, int runBytes) {
        this.file = file;
        this.runBytes = runBytes;
    }

    void add(byte[] key, Version version) throws IOException {
        byte[] value = EtcdRecords.encode(key, version);
        run.add(new Unsorted(
                new Position(version.modRevision(), version.subRevision(), !version.isTombstone()), value));
        count++;
        bytes += value.length + RECORD_BYTES;
        if (bytes >= runBytes) {
            endRun();
        }
    }

    /** Returns the number of versions. */
    long count() {
        return count;
    }

    private void endRun() throws IOException {
        if (run.isEmpty()) {
            return;
        }
        run.sort(Comparator.comparing(Unsorted::position, Position.ORDER));
        runs.add(new Run(file.end(), run.size()));
        DataOutputStream out = file.out();
        for (Unsorted each : run) {
            out.writeLong(each.position().revision());
            out.writeInt(each.position().subRevision());
            out.writeBoolean(each.position().isPut());
            ScratchFile.writeBytes(out, each.value());
        }
        run.clear();
        bytes = 0;
    }

    /**
     * Adds all records to a bucket. Each call adds the same ones.
     *
     * @return the revision of the last one; 0 if there is none
     */
    long writeTo(BoltTree bucket) throws IOException {
        endRun();
        PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::position, Position.ORDER));
        for (Run each : runs) {
            heads.add(Head.read(file.from(each.start()), each.count()));
        }
        long revision = 0;
        long subRevision = 0;
        while (!heads.isEmpty()) {
            Head head = heads.remove();
            Position next = head.position();
            subRevision = Math.max(next.subRevision(), next.revision() == revision ? subRevision + 1 : 0);
            revision = next.revision();
            bucket.add(EtcdRecords.revision(revision, subRevision, !next.isPut()), ScratchFile.readBytes(head.in()));
            if (head.left() > 1) {
                heads.add(Head.read(head.in(), head.left() - 1));
            }
        }
        return revision;
    }

    /**
     * The next record of a run. Its value is read only when it is its turn.
     *
     * @param left the number of records that remain, including this one
     */
    private record Head(Position position, DataInputStream in, int left) {
        static Head read(DataInputStream in, int left) throws IOException {
            return new Head(new Position(in.readLong(), in.readInt(), in.readBoolean()), in, left);
        }
    }
}
