package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.statemachine.command.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.assertj.core.api.Assertions;

/** An archiver that runs in steps, in the thread of a test. */
public final class Archiving implements Archiver.Events {
    public static final Archiver.Options OPTIONS = new Archiver.Options(Duration.ofHours(3), Duration.ofHours(1));

    private final ArchivedCluster cluster;
    private final Archiver archiver;
    private final List<String> events = new ArrayList<>();

    public Archiving(ArchivedCluster cluster, ArchiveStore store, Archiver.Options options) {
        this(cluster, store, options, cluster.clock());
    }

    Archiving(ArchivedCluster cluster, ArchiveStore store, Archiver.Options options, Clock clock) {
        this.cluster = cluster;
        this.archiver = new Archiver(store, cluster, options, clock, this);
    }

    public Archiving(ArchivedCluster cluster, ArchiveStore store) {
        this(cluster, store, OPTIONS);
    }

    /** Archives all that the cluster has. */
    public void step() throws IOException {
        boolean more = true;
        while (more) {
            more = archiver.copyLog();
        }
        archiver.maintain();
    }

    /** Lets a second pass, writes in one slot, and archives it. */
    public void write(Operation... operations) throws IOException {
        cluster.pass(Duration.ofSeconds(1));
        cluster.write(operations);
        step();
    }

    public Archiver archiver() {
        return archiver;
    }

    public List<String> events() {
        return events;
    }

    @Override
    public void info(String message) {
        events.add(message);
    }

    @Override
    public void damage(String message) {
        events.add(message);
    }

    /** Opens the only archive of a store, which must not cause a warning. */
    public static Archive open(ArchiveStore store) throws IOException {
        return Archive.open(store, Optional.empty(), Assertions::fail);
    }

    /** Returns the state hash after each restorable slot. Each snapshot is the base up to the next one. */
    public static SortedMap<Long, Long> stateHashes(ArchiveStore store, Path work) throws IOException {
        Archive archive = Archiving.open(store);
        SortedMap<Long, Long> hashes = new TreeMap<>();
        for (RestoreWindow window : archive.catalog().windows()) {
            TreeSet<Long> bases = new TreeSet<>(
                    window.snapshots().stream().map(Part.Snapshot::slot).toList());
            for (long base : bases) {
                long end = Objects.requireNonNullElse(bases.higher(base), window.lastSlot() + 1);
                try (Replay replay = archive.stateAfterSlot(base, work)) {
                    for (long slot = base; slot < end; slot++) {
                        replay.advanceTo(slot);
                        hashes.put(slot, replay.stateHash());
                    }
                }
            }
        }
        return hashes;
    }
}
