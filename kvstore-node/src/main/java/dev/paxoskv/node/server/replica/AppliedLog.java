package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.server.replica.core.CoreLoop;
import dev.paxoskv.node.server.replica.core.DiskWriter;
import dev.paxoskv.node.server.replica.request.Failures;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads pages of the applied log, with the hashes that the applier had after some of their slots. Thread-safe. */
final class AppliedLog {

    /** With one for every 1,024 slots, these cover more than a held log has. */
    private static final int MAX_HASHES = 8_192;

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final ClusterId cluster;
    private final LogReader log;
    private final DiskWriter disk;
    private final CoreLoop core;
    private final NavigableMap<Long, Long> hashes = new TreeMap<>();
    private volatile Applied last = new Applied(0, 0);

    private record Applied(long slot, long chainHash) {}

    AppliedLog(ClusterId cluster, LogReader log, DiskWriter disk, CoreLoop core) {
        this.cluster = cluster;
        this.log = log;
        this.disk = disk;
        this.core = core;
    }

    /** The applier has reached a slot. It says so before readers can see that state. */
    void applied(long slot, long chainHash) {
        if (slot % ApplyLoop.DIGEST_EVERY == 0) {
            remember(slot, chainHash);
        }
        last = new Applied(slot, chainHash);
    }

    private synchronized void remember(long slot, long chainHash) {
        hashes.put(slot, chainHash);
        if (hashes.size() > MAX_HASHES) {
            hashes.pollFirstEntry();
        }
    }

    private synchronized SortedMap<Long, Long> hashes(long fromSlot, int slots) {
        return new TreeMap<>(hashes.subMap(fromSlot, fromSlot + slots));
    }

    /** See {@link LogService#readLog}. */
    LogPage read(long fromSlot, int maxBytes, long millis) {
        Applied applied = last;
        long from = fromSlot == 0 ? applied.slot + 1 : fromSlot;
        List<Entry> entries = from > applied.slot ? List.of() : entries(from, maxBytes, applied.slot);
        long first = log.firstSlot();
        if (entries.isEmpty() && from >= first && from <= applied.slot) {
            core.report(new Input.Damaged(from));
            throw Failures.notServing("this member is repairing log entry " + from);
        }
        SortedMap<Long, Long> recorded = hashes(from, entries.size());
        if (!entries.isEmpty() && from + entries.size() > applied.slot) {
            recorded.put(applied.slot, applied.chainHash);
        }
        long oldest = entries.isEmpty() ? first : Math.min(first, from); // it may have been truncated meanwhile
        return new LogPage(cluster.value(), oldest, applied.slot, millis, from, entries, recorded);
    }

    /** Until the earlier writes are complete, the log may have the value of an older ballot at an applied slot. */
    private List<Entry> entries(long from, int maxBytes, long upTo) {
        if (!disk.awaitBarrier(PATIENCE)) {
            throw Failures.notServing(Failures.HUNG_DISK);
        }
        return log.read(from, maxBytes, upTo).stream().map(AcceptedEntry::entry).toList();
    }
}
