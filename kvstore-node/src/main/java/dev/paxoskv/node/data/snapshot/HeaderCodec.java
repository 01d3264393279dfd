package dev.paxoskv.node.data.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** The content of the first frame. It starts with a text that identifies the file type. */
final class HeaderCodec {
    private static final byte[] MAGIC = "PaxosKV snapshot".getBytes(US_ASCII);

    private HeaderCodec() {}

    static void write(FrameOutput out, SnapshotHeader header, SnapshotFormat format) {
        out.putBytes(MAGIC, 0, MAGIC.length)
                .putInt(format.number())
                .putLong(header.capture())
                .putBytes(header.genesis().encoded())
                .putLong(header.slot())
                .putLong(header.revision())
                .putLong(header.compactRevision())
                .putLong(header.limits())
                .putLong(header.takenMillis())
                .putLong(header.liveEntries())
                .putLong(header.historyEntries())
                .putLong(header.sessionBytes())
                .putBytes(header.counters())
                .putInt(header.configurations().size());
        header.configurations()
                .forEach((slot, configuration) ->
                        out.putLong(slot).putBytes(new Entry.Reconfiguration(configuration).encoded()));
    }

    static SnapshotHeader read(FrameInput in) {
        if (!Arrays.equals(in.getBytes(MAGIC.length), MAGIC)) {
            throw SnapshotException.foreign();
        }
        SnapshotFormat format = SnapshotFormat.of(in.getInt());
        long capture = in.getLong();
        try {
            Genesis genesis = Genesis.decode(in.getBytes());
            long[] numbers = new long[8];
            Arrays.setAll(numbers, _ -> in.getLong());
            byte[] counters = in.getBytes();
            SortedMap<Long, Configuration> configurations = configurations(in);
            in.requireEnd();
            return new SnapshotHeader(
                    format,
                    capture,
                    genesis,
                    configurations,
                    numbers[0],
                    numbers[1],
                    numbers[2],
                    numbers[3],
                    numbers[4],
                    numbers[5],
                    numbers[6],
                    numbers[7],
                    counters);
        } catch (IllegalArgumentException unknown) {
            throw new SnapshotException(
                    "cannot read the snapshot's header (" + unknown.getMessage()
                            + "): it was written by a newer version. Use that one",
                    unknown);
        }
    }

    private static SortedMap<Long, Configuration> configurations(FrameInput in) {
        SortedMap<Long, Configuration> configurations = new TreeMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            long slot = in.getLong();
            if (!(Entry.decode(in.getBytes()) instanceof Entry.Reconfiguration(Configuration configuration))) {
                throw new IllegalArgumentException("no configuration at log index " + slot);
            }
            configurations.put(slot, configuration);
        }
        return configurations;
    }
}
