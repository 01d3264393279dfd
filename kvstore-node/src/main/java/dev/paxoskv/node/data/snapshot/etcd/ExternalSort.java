package dev.paxoskv.node.data.snapshot.etcd;

import dev.paxoskv.node.statemachine.store.Keys;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * An external merge sort of records. It has one run in memory while it receives records, and a small buffer for each run
 * while it merges. For one thread.
 */
final class ExternalSort {
    static final int RUN_BYTES = 16 << 20;

    /** An estimate of the memory for a record, without its bytes. */
    private static final int RECORD_BYTES = 100;

    private final ScratchFile file;
    private final int runBytes;
    private final List<Unsorted> run = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private long bytes;

    /** The place of a record. The fields count in this order. */
    record Position(byte[] key, long revision, int subRevision, int kind) {
        static final Comparator<Position> ORDER = Comparator.comparing(Position::key, Keys.ORDER)
                .thenComparingLong(Position::revision)
                .thenComparingInt(Position::subRevision)
                .thenComparingInt(Position::kind);
    }

    /** Receives the sorted records. */
    interface Receiver {
        void accept(Position position, byte[] value) throws IOException;
    }

    private record Unsorted(Position position, byte[] value) {}

    private record Run(long start, int count) {}

    ExternalSort(ScratchFile file, int runBytes) {
        this.file = file;
        this.runBytes = runBytes;
    }

    void add(Position position, byte[] value) throws IOException {
        run.add(new Unsorted(position, value));
        bytes += position.key().length + value.length + RECORD_BYTES;
        if (bytes >= runBytes) {
            endRun();
        }
    }

    private void endRun() throws IOException {
        if (run.isEmpty()) {
            return;
        }
        run.sort(Comparator.comparing(Unsorted::position, Position.ORDER));
        runs.add(new Run(file.end(), run.size()));
        DataOutputStream out = file.out();
        for (Unsorted each : run) {
            ScratchFile.writeBytes(out, each.position().key());
            out.writeLong(each.position().revision());
            out.writeInt(each.position().subRevision());
            out.writeByte(each.position().kind());
            ScratchFile.writeBytes(out, each.value());
        }
        run.clear();
        bytes = 0;
    }

    /** Passes on all records in order. Each call passes on the same ones. */
    void forEach(Receiver receiver) throws IOException {
        endRun();
        PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::position, Position.ORDER));
        for (Run each : runs) {
            heads.add(Head.read(file.from(each.start()), each.count()));
        }
        while (!heads.isEmpty()) {
            Head head = heads.remove();
            receiver.accept(head.position(), ScratchFile.readBytes(head.in()));
            if (head.left() > 1) {
                heads.add(Head.read(head.in(), head.left() - 1));
            }
        }
    }

    /**
     * The next record of a run. Its value is read only when it is its turn.
     *
     * @param left the number of records that remain, including this one
     */
    private record Head(Position position, DataInputStream in, int left) {
        static Head read(DataInputStream in, int left) throws IOException {
            return new Head(
                    new Position(ScratchFile.readBytes(in), in.readLong(), in.readInt(), in.readByte()), in, left);
        }
    }
}
