package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.mvstore.disk.Damage;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalReader;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalRecord;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalScan;
import dev.paxoskv.node.data.storage.mvstore.journal.LogIndex;
import dev.paxoskv.node.data.storage.mvstore.journal.LogPosition;
import dev.paxoskv.node.data.storage.mvstore.journal.Segments;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/**
 * The Paxos state of the member, which results from the journal's records. The entries stay in the journal, and an index in
 * memory has their positions. Checkpoints contain everything else. One thread adds the records in the order of the journal.
 *
 * <p>Truncations and installations come from the applier and have no records in the journal. They move the truncation point
 * between two batches, and a start ignores the entries below it.
 */
final class PaxosLog implements LogReader {
    private static final int LEAST_PIECE_BYTES = 4 << 10;
    private static final int MOST_PIECE_BYTES = 1 << 20;

    private final StoreFile maps;
    private final NodeMeta meta;
    private final Disk disk;
    private final Segments segments;
    private final String path;
    private final DamagedSlots damaged;
    private final LogIndex entries = new LogIndex();

    private volatile Optional<Genesis> genesis;
    private volatile MemberId member;

    /** Replaced as a whole, under this object's monitor; any thread may read it. */
    private volatile LogPosition position;

    /**
     * Creates the log at the checkpoint from which the file was opened, still without entries.
     *
     * @param segments the files of the journal
     */
    PaxosLog(StoreFile maps, NodeMeta meta, Disk disk, Segments segments, StorageListener listener) {
        this.maps = maps;
        this.meta = meta;
        this.disk = disk;
        this.segments = segments;
        this.path = disk.path("journal-*");
        this.damaged = new DamagedSlots(listener);
        this.genesis = meta.genesis();
        this.member = meta.member();
        this.position = meta.position();
    }

    MemberId member() {
        return member;
    }

    Optional<Genesis> genesis() {
        return genesis;
    }

    /** The number that is part of the records' checksums; 0 before the cluster is formed. */
    long cluster() {
        return genesis.map(formed -> formed.cluster().value()).orElse(0L);
    }

    /** The current state except the entries; a checkpoint that starts after this was read contains at least as much. */
    LogPosition position() {
        return position;
    }

    /** Adds the journal after a start. Changes no file, and passes the size of each record to a check. */
    void recover(JournalScan scan, IntConsumer checkSize) throws IOException {
        scan.replay((record, at) -> {
            checkSize.accept(record.size());
            replay(record, at);
        });
        entries.removeBefore(scan.intactFrom());
        findEntriesInMap();
        truncateSkipped();
    }

    private synchronized void replay(JournalRecord record, long at) {
        if (at >= position.journal()) {
            if (!record.isIntact(cluster())) {
                throw Damage.in(
                        path, "the journal's record for log index " + record.slot() + " has a wrong checksum", null);
            }
            put(record, at);
        } else if (record.hasEntry() && record.slot() > position.truncatedUpTo()) {
            entries.put(record.slot(), at); // the checkpoint has everything else
        }
    }

    /** Finds the entries that an older version of PaxosKV left in a map, unless the journal has newer ones. */
    private void findEntriesInMap() {
        Cursor<Long, StoredEntry> stored = maps.log().cursor(position.truncatedUpTo() + 1);
        while (stored.hasNext()) {
            long slot = stored.next();
            if (entries.get(slot) == LogIndex.NONE) {
                entries.put(slot, LogIndex.IN_MAP);
            } else {
                maps.log().remove(slot);
            }
        }
    }

    /** If the scan skipped a damaged file, truncates the log up to its last missing entry. The state has all of them. */
    private void truncateSkipped() {
        long missing = lastMissingAbove(position.truncatedUpTo());
        if (missing > position.truncatedUpTo() && missing <= meta.applied()) {
            truncate(missing);
        }
    }

    /** Returns the last slot of the chosen prefix without an entry, above this slot; this slot if there is none. */
    private long lastMissingAbove(long floor) {
        long slot = position.chosenUpTo();
        while (slot > floor && entries.get(slot) != LogIndex.NONE) {
            slot--;
        }
        return slot;
    }

    /** Checks that the chosen prefix has no gap. */
    void requireWholePrefix() {
        if (lastMissingAbove(position.truncatedUpTo()) > position.truncatedUpTo()) {
            throw Damage.in(
                    path,
                    "log entries " + firstSlot() + " to " + position.chosenUpTo()
                            + " are committed, but some are missing",
                    null);
        }
    }

    /**
     * Adds the records of a batch that is durable in the journal.
     *
     * @param first the journal position of the first record
     * @param journalEnd the journal position after the batch
     */
    synchronized void put(List<JournalRecord> records, long first, long journalEnd) {
        assert first >= position.journal() : "protocol rule 5: a batch at " + first + " overwrites the journal";
        long at = first;
        long chosenBefore = position.chosenUpTo();
        for (JournalRecord record : records) {
            assert record.kind() != JournalRecord.PROMISED || !ballotOf(record).isBelow(position.promised())
                    : "protocol rule 3: the promise falls from " + position.promised() + " to " + ballotOf(record);
            put(record, at);
            at += record.size();
        }
        assert at <= journalEnd : "protocol rule 5: records up to " + at + " are durable only up to " + journalEnd;
        assert lastMissingAbove(chosenBefore) == chosenBefore
                : "protocol rule 6: the log lacks the chosen slot " + lastMissingAbove(chosenBefore);
        reached(journalEnd);
    }

    private static Ballot ballotOf(JournalRecord record) {
        return new Ballot(record.round(), new MemberId(record.member()));
    }

    private void put(JournalRecord record, long at) {
        switch (record.kind()) {
            case JournalRecord.PROMISED -> position = position.promised(ballotOf(record));
            case JournalRecord.ACCEPTED -> putEntry(record, at);
            case JournalRecord.LEARNED -> {
                putEntry(record, at);
                if (record.slot() == position.chosenUpTo() + 1) {
                    position = position.chosen(record.slot());
                }
            }
            case JournalRecord.CHOSEN_UP_TO -> position = position.chosen(record.slot());
            case JournalRecord.GENESIS -> {
                meta.form(record.value(), new MemberId(record.member()));
                member = meta.member();
                genesis = Optional.of(Genesis.decode(record.value()));
            }
            default -> throw Damage.in(path, "the journal has a record of unknown kind " + record.kind(), null);
        }
    }

    private void putEntry(JournalRecord record, long at) {
        if (record.slot() <= position.truncatedUpTo()) {
            return;
        }
        if (entries.put(record.slot(), at) == LogIndex.IN_MAP) {
            maps.log().remove(record.slot());
        }
        damaged.repaired(record.slot());
        if (Entry.isReconfiguration(record.value())) {
            maps.reconfigurations().put(record.slot(), record.value());
        } else if (!maps.reconfigurations().isEmpty()) {
            maps.reconfigurations().remove(record.slot());
        }
    }

    /** Records that this log has all records before this journal position. */
    synchronized void reached(long journal) {
        position = position.reached(journal);
    }

    /**
     * Returns the journal position from which on the journal is needed: for everything after a checkpoint, and for the
     * entries above a slot.
     */
    long neededFrom(LogPosition checkpoint, long slot) {
        return Math.min(checkpoint.journal(), entries.lowestPosition(slot + 1));
    }

    /**
     * Moves the truncation point. Truncated slots were applied, so they are chosen, even if the log's own records do not
     * prove it.
     */
    synchronized void truncate(long upTo) {
        position = position.truncated(upTo);
        entries.removeUpTo(position.truncatedUpTo());
        damaged.truncated(upTo);
    }

    /** Replaces the log up to an installed state's slot with that state's slot and configuration commands. */
    synchronized void install(long slot, SortedMap<Long, Configuration> configurations) {
        truncate(slot);
        for (Cursor<Long, byte[]> old = maps.reconfigurations().cursor(null, slot, false); old.hasNext(); ) {
            maps.reconfigurations().remove(old.next());
        }
        configurations.forEach(
                (at, members) -> maps.reconfigurations().put(at, new Entry.Reconfiguration(members).encoded()));
    }

    /**
     * Removes truncated entries from the map of an older version of PaxosKV. A checkpoint with the removals also has the
     * truncation point, because that was moved first.
     */
    void dropTruncated() {
        for (Cursor<Long, StoredEntry> old = maps.log().cursor(null, position.truncatedUpTo(), false);
                old.hasNext(); ) {
            maps.log().remove(old.next());
        }
    }

    /** The state for the start of the core. */
    Recovered recovered() {
        long chosenUpTo = position.chosenUpTo();
        List<AcceptedEntry> accepted = new ArrayList<>();
        List<Long> faulty = new ArrayList<>();
        try (JournalReader reader = reader(MOST_PIECE_BYTES)) {
            for (long slot = entries.next(chosenUpTo + 1); slot != LogIndex.END; slot = entries.next(slot + 1)) {
                JournalRecord record = load(slot, reader);
                if (record == null) {
                    faulty.add(slot);
                } else {
                    accepted.add(record.entry());
                }
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
        return new Recovered(
                position.promised(),
                chosenUpTo,
                position.truncatedUpTo(),
                List.copyOf(accepted),
                configurationsUpTo(chosenUpTo),
                List.copyOf(faulty));
    }

    private SortedMap<Long, Configuration> configurationsUpTo(long chosenUpTo) {
        SortedMap<Long, Configuration> configurations = new TreeMap<>();
        Cursor<Long, byte[]> commands = maps.reconfigurations().cursor(null, chosenUpTo, false);
        while (commands.hasNext()) {
            long slot = commands.next();
            if (Entry.decode(commands.getValue()) instanceof Entry.Reconfiguration(Configuration configuration)) {
                configurations.put(slot, configuration);
            }
        }
        return configurations;
    }

    @Override
    public long firstSlot() {
        return position.truncatedUpTo() + 1;
    }

    @Override
    public long lastSlot() {
        return Math.max(entries.last(), position.truncatedUpTo());
    }

    @Override
    public List<AcceptedEntry> read(long fromSlot, int maxBytes, long upToSlot) {
        if (fromSlot > upToSlot || fromSlot < firstSlot()) {
            return List.of();
        }
        try (JournalReader reader = reader(Math.clamp(maxBytes, LEAST_PIECE_BYTES, MOST_PIECE_BYTES))) {
            return readPage(reader, fromSlot, maxBytes, upToSlot);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private JournalReader reader(int pieceBytes) {
        return new JournalReader(disk, segments, pieceBytes, position.journal());
    }

    private List<AcceptedEntry> readPage(JournalReader reader, long fromSlot, int maxBytes, long upToSlot)
            throws IOException {
        List<AcceptedEntry> page = new ArrayList<>();
        long bytes = 0;
        for (long slot = fromSlot; slot <= upToSlot; slot++) {
            JournalRecord record = load(slot, reader);
            if (record == null) {
                break;
            }
            bytes += record.value().length;
            if (bytes > maxBytes && !page.isEmpty()) {
                break;
            }
            page.add(record.entry());
        }
        return page;
    }

    /** Returns the record with the entry of a slot, or null if there is none or it is damaged. */
    private @Nullable JournalRecord load(long slot, JournalReader reader) throws IOException {
        long at;
        while ((at = entries.get(slot)) != LogIndex.NONE) {
            JournalRecord record = at == LogIndex.IN_MAP ? loadFromMap(slot) : reader.read(at);
            if (record != null && record.hasEntry() && record.slot() == slot && record.isIntact(cluster())) {
                return record;
            }
            if (at == entries.get(slot)) { // otherwise it was replaced or truncated meanwhile
                damaged.add(slot);
                return null;
            }
        }
        return null;
    }

    private @Nullable JournalRecord loadFromMap(long slot) {
        MVStore.TxCounter pinned = maps.store().registerVersionUsage();
        try {
            StoredEntry stored = maps.log().get(slot);
            return stored == null ? null : stored.at(slot);
        } catch (MVStoreException e) {
            throw maps.unreadable(e);
        } finally {
            maps.store().deregisterVersionUsage(pinned);
        }
    }

    private StorageException unreadable(IOException e) {
        return new StorageException("Cannot read " + path + ": " + e.getMessage(), e);
    }

    /**
     * Reads all entries, to find damage. A sector of the journal that the disk cannot read counts as damaged. Then the rest is
     * read entry by entry, to find the entries in it.
     *
     * @param onRead called with the number of bytes after each piece
     */
    void check(IntConsumer onRead) {
        boolean isReadable = true;
        long next = entries.next(firstSlot());
        while (next != LogIndex.END) {
            List<AcceptedEntry> page = List.of();
            try {
                page = read(next, isReadable ? MOST_PIECE_BYTES : 1, isReadable ? Long.MAX_VALUE : next);
            } catch (StorageException unreadable) {
                if (isReadable) {
                    isReadable = false;
                    continue;
                }
                if (entries.get(next) == LogIndex.IN_MAP) {
                    throw unreadable; // replacing it would need the same page
                }
                damaged.add(next);
            }
            onRead.accept(page.stream().mapToInt(entry -> entry.entry().size()).sum());
            next = entries.next(next + Math.max(1, page.size()));
        }
    }

    @Override
    public OptionalLong damaged() {
        return damaged.lowest();
    }

    @Override
    public boolean isDamaged(long slot) {
        return damaged.contains(slot);
    }

    /** Returns the number of entries from a slot on. */
    long countFrom(long slot) {
        long count = 0;
        for (long next = entries.next(slot); next != LogIndex.END; next = entries.next(next + 1)) {
            count++;
        }
        return count;
    }
}
