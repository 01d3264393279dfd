package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.data.storage.OfflineLog;
import dev.paxoskv.node.data.storage.StateDamage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.mvstore.disk.Damage;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalScan;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.h2.mvstore.MVStoreException;

/** The last checkpoint and the journal after it, combined in memory. Data of an older format is not converted. */
final class MvOfflineLog implements OfflineLog {
    private static final int PAGE_BYTES = 1 << 20;

    private final AutoCloseable lock;
    private final StoreFile maps;
    private final NodeMeta meta;
    private final PaxosLog log;
    private final String journalPath;

    MvOfflineLog(Disk disk, AutoCloseable lock, StoreFile maps, NodeMeta meta) throws IOException {
        this.lock = lock;
        this.maps = maps;
        this.meta = meta;
        this.journalPath = disk.path("journal-*");
        JournalScan scan = meta.journalAfter(disk, StorageListener.NONE);
        this.log = new PaxosLog(maps, meta, disk, scan.segments(), StorageListener.NONE);
        log.recover(scan, _ -> {});
        log.reached(scan.end());
    }

    @Override
    public MemberId member() {
        return meta.member();
    }

    @Override
    public Optional<Genesis> genesis() {
        return log.genesis();
    }

    @Override
    public Ballot promised() {
        return log.position().promised();
    }

    @Override
    public long chosenUpTo() {
        return log.position().chosenUpTo();
    }

    @Override
    public long truncatedUpTo() {
        return log.position().truncatedUpTo();
    }

    @Override
    public long appliedUpTo() {
        return meta.applied();
    }

    @Override
    public long forEachUpToGap(Consumer<AcceptedEntry> visitor) {
        long next = log.firstSlot();
        for (List<AcceptedEntry> page = pageFrom(next); !page.isEmpty(); page = pageFrom(next)) {
            page.forEach(visitor);
            next += page.size();
        }
        if (log.isDamaged(next)) {
            throw Damage.ofEntry(journalPath, next);
        }
        return log.countFrom(next);
    }

    private List<AcceptedEntry> pageFrom(long slot) {
        return log.read(slot, PAGE_BYTES, Long.MAX_VALUE);
    }

    @Override
    public LogReader entries() {
        return log;
    }

    @Override
    public Recovered recovered() {
        log.requireWholePrefix();
        return log.recovered();
    }

    @Override
    public Optional<StateDamage> stateDamage() {
        return meta.damage()
                .or(() -> maps.file().findDamage(_ -> {}).isEmpty() ? Optional.empty() : unreadablePart())
                .map(what -> new StateDamage(what, meta.applied()));
    }

    /** Reads the state. Damaged pages may also belong to old versions that are not needed. */
    private Optional<String> unreadablePart() {
        long generation = meta.generation();
        DamagedState damaged = new DamagedState(generation, StorageListener.NONE);
        try {
            maps.states().readAll(generation, () -> damaged.found(generation, "a block has a wrong checksum"));
        } catch (MVStoreException | AssertionError unreadable) {
            damaged.found(generation, "cannot read its blocks: " + unreadable.getMessage());
        }
        return Optional.ofNullable(damaged.what());
    }

    @Override
    public void close() {
        try (lock) {
            maps.close();
        } catch (Exception e) {
            throw new StorageException("Closing the data directory failed: " + e, e);
        }
    }
}
