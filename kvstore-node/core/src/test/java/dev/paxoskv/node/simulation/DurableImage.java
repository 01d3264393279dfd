package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The durable content of a member's disk, after all records, truncations and installed snapshots. If a record is
 * damaged, the disk knows that it exists, but not its content.
 */
public final class DurableImage {
    private Ballot promised = Ballot.ZERO;
    private boolean promiseDamaged;
    private long chosenUpTo;
    private long truncatedUpTo;
    private final NavigableMap<Long, AcceptedEntry> log = new TreeMap<>();
    private final NavigableMap<Long, Configuration> configurations = new TreeMap<>();
    private final TreeSet<Long> damaged = new TreeSet<>();

    void write(LogRecord record) {
        switch (record) {
            case LogRecord.Promised(Ballot ballot) -> promised = ballot;
            case LogRecord.Accepted(AcceptedEntry accepted) -> put(accepted);
            case LogRecord.Learned(AcceptedEntry chosen) -> {
                put(chosen);
                chosenUpTo(chosen.slot());
            }
            case LogRecord.ChosenUpTo(long slot) -> chosenUpTo(slot);
        }
    }

    /** Stores an entry, unless its slot is truncated. */
    private void put(AcceptedEntry entry) {
        if (entry.slot() > truncatedUpTo) {
            log.put(entry.slot(), entry);
            damaged.remove(entry.slot());
        }
    }

    /** Raises the chosen prefix. Chosen configurations are stored outside of the log too. */
    private void chosenUpTo(long slot) {
        if (slot > chosenUpTo) {
            log.subMap(chosenUpTo, false, slot, true).forEach((at, entry) -> {
                if (entry.entry() instanceof Entry.Reconfiguration(Configuration configuration)) {
                    configurations.put(at, configuration);
                }
            });
            chosenUpTo = slot;
        }
    }

    /** Removes the log's entries up to a slot, which a checkpoint covers. */
    void truncate(long upToSlot) {
        chosenUpTo(upToSlot);
        truncatedUpTo = Math.max(truncatedUpTo, upToSlot);
        log.headMap(upToSlot, true).clear();
        damaged.headSet(upToSlot, true).clear();
    }

    /** Replaces the log up to a slot by another member's snapshot, in one atomic step. */
    void install(long slot, SortedMap<Long, Configuration> upToThere) {
        truncate(slot);
        configurations.headMap(slot, true).clear();
        configurations.putAll(upToThere);
    }

    /** Damages the record of a slot. */
    void damage(long slot) {
        damaged.add(slot);
    }

    /** Damages the record of the promise. */
    void damagePromise() {
        promiseDamaged = true;
        promised = Ballot.ZERO;
    }

    boolean isPromiseDamaged() {
        return promiseDamaged;
    }

    public boolean isDamaged(long slot) {
        return damaged.contains(slot);
    }

    /** Whether every record can be read. */
    boolean isWhole() {
        return damaged.isEmpty() && !promiseDamaged;
    }

    Ballot promised() {
        return promised;
    }

    public long chosenUpTo() {
        return chosenUpTo;
    }

    public long truncatedUpTo() {
        return truncatedUpTo;
    }

    public NavigableMap<Long, AcceptedEntry> log() {
        return log;
    }

    /** The records that a process gets when it starts. */
    Recovered recover() {
        List<AcceptedEntry> accepted = new ArrayList<>();
        log.tailMap(chosenUpTo, false).forEach((slot, entry) -> {
            if (!damaged.contains(slot)) {
                accepted.add(entry);
            }
        });
        List<Long> faulty = List.copyOf(damaged.tailSet(chosenUpTo, false));
        return new Recovered(promised, chosenUpTo, truncatedUpTo, accepted, new TreeMap<>(configurations), faulty);
    }

    /** Consecutive entries between two slots, up to a size. The first entry may be larger. */
    List<AcceptedEntry> page(long from, int maxBytes, long upTo) {
        List<AcceptedEntry> page = new ArrayList<>();
        long bytes = 0;
        for (long slot = from; slot <= upTo; slot++) {
            AcceptedEntry entry = damaged.contains(slot) ? null : log.get(slot);
            if (entry == null || (!page.isEmpty() && bytes + entry.entry().size() > maxBytes)) {
                break;
            }
            bytes += entry.entry().size();
            page.add(entry);
        }
        return page;
    }
}
