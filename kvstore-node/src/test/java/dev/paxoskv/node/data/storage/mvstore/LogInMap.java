package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalRecord;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalScan;
import dev.paxoskv.node.data.storage.mvstore.journal.LogPosition;
import dev.paxoskv.node.data.storage.mvstore.journal.Segment;
import java.io.IOException;
import java.util.Set;

/** Moves the log entries up to the checkpoint into the store file, as in a directory that is converted from format 1. */
final class LogInMap {
    private LogInMap() {}

    /**
     * Converts a closed directory back.
     *
     * @param damaged the slots whose entries get a wrong checksum
     */
    static void restore(SimulatedDisk disk, Set<Long> damaged) throws IOException {
        JournalScan scan;
        long mark;
        try (StoreFile maps = StoreFile.open(disk, StoreFile.NAME, Disk.Access.WRITE, 1, SafeFileStore::new)) {
            NodeMeta meta = new NodeMeta(maps.meta(), StoreFile.NAME);
            LogPosition checkpoint = meta.position();
            mark = checkpoint.journal();
            scan = meta.journalAfter(disk, StorageListener.NONE);
            scan.replay((record, position) -> {
                if (position < checkpoint.journal()
                        && record.hasEntry()
                        && record.slot() > checkpoint.truncatedUpTo()) {
                    maps.log().put(record.slot(), stored(record, damaged.contains(record.slot())));
                }
            });
            maps.meta().remove("node/unapplied");
            maps.store().commit();
            maps.store().sync();
        }
        for (Segment segment : scan.segments().all()) {
            if (segment.limit() <= mark) {
                disk.delete(segment.name());
            }
        }
        disk.syncDirectory();
    }

    private static StoredEntry stored(JournalRecord record, boolean isDamaged) {
        int checksum = isDamaged ? record.checksum() + 1 : record.checksum();
        return new StoredEntry(record.kind(), checksum, record.round(), record.member(), record.value());
    }
}
