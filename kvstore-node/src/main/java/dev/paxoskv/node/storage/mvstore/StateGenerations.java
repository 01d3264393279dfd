package dev.paxoskv.node.storage.mvstore;

import dev.paxoskv.node.memory.MemoryPlan;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.storage.StorageOptions;
import dev.paxoskv.node.storage.versions.BlockFile;
import dev.paxoskv.node.storage.versions.BlockSizes;
import dev.paxoskv.node.storage.versions.StateWriter;
import dev.paxoskv.node.storage.versions.VersionStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStoreException;

/**
 * The states in a store file: the current one, one that is being installed, and replaced ones that are still being read. The
 * applier calls everything except {@link #current()}, which is thread-safe.
 */
final class StateGenerations {
    private final StoreFile file;
    private final NodeMeta meta;
    private final long cacheBytes;
    private final LongSupplier nanoTime;
    private final Runnable limitMemory;
    private final IntConsumer pace;
    private final DamagedState damaged;
    private final Failure failure;
    private final List<Replaced> replaced = new ArrayList<>();
    private volatile VersionStore current;

    /** The blocks of the current state and their heads; empty if they are too damaged to be opened. */
    private volatile List<MvStateFile> currentFiles = List.of();

    /** A state that another one has replaced. */
    private record Replaced(long generation, VersionStore state, boolean damaged) {}

    /**
     * Removes all states except the current one, which {@link #open()} opens.
     *
     * @param damaged receives damage
     * @param failure knows whether a checkpoint has failed
     * @param limitMemory writes unsaved blocks to disk if there are too many
     * @param pace gets the bytes that each change adds; may wait
     */
    StateGenerations(
            StoreFile file,
            NodeMeta meta,
            StorageOptions options,
            DamagedState damaged,
            Failure failure,
            Runnable limitMemory,
            IntConsumer pace) {
        this.file = file;
        this.meta = meta;
        this.cacheBytes = (long) options.cacheMegabytes() << 20;
        this.nanoTime = options.nanoTime();
        this.damaged = damaged;
        this.failure = failure;
        this.limitMemory = limitMemory;
        this.pace = pace;
        for (long other : file.states().generations()) {
            if (other != meta.generation()) {
                remove(other);
            }
        }
        current = empty();
    }

    private VersionStore empty() {
        NoStateFile nothing = new NoStateFile();
        return new VersionStore(nothing, nothing, cacheBytes, BlockSizes.DEFAULT, nanoTime);
    }

    /** Opens the current state. If it is damaged, it appears empty until it is replaced. */
    void open() {
        long generation = meta.generation();
        meta.damage().ifPresent(known -> damaged.found(generation, known));
        if (damaged.what() == null) {
            try {
                if (meta.stateFormat() < NodeMeta.HEADS) {
                    addHeads(generation);
                }
                current = open(generation);
            } catch (DamagedStateException found) {
                damaged.found(generation, String.valueOf(found.getMessage()));
            } catch (MVStoreException | AssertionError unreadable) {
                damaged.found(generation, "cannot read its blocks: " + unreadable.getMessage());
            }
        }
    }

    /** Converts a state of an older version of PaxosKV. An earlier attempt may have left some heads. */
    private void addHeads(long generation) {
        file.states().removeHeads(generation);
        BlockFile.addHeads(blocks(generation), heads(generation));
    }

    VersionStore current() {
        return current;
    }

    private VersionStore open(long generation) {
        MvStateFile blocks = blocks(generation);
        MvStateFile heads = heads(generation);
        VersionStore opened = new VersionStore(blocks, heads, cacheBytes, BlockSizes.DEFAULT, nanoTime);
        currentFiles = List.of(blocks, heads);
        return opened;
    }

    private MvStateFile blocks(long generation) {
        return stateFile(file.states().versions(generation, () -> foundWrongChecksum(generation)), generation);
    }

    private MvStateFile heads(long generation) {
        return stateFile(file.states().heads(generation, () -> foundWrongChecksum(generation)), generation);
    }

    private void foundWrongChecksum(long generation) {
        damaged.found(generation, "a block has a wrong checksum");
    }

    private MvStateFile stateFile(MVMap<Long, byte[]> blocks, long generation) {
        return new MvStateFile(blocks, file.meta(), generation, damaged, failure, limitMemory, pace);
    }

    /** Reads all blocks of the current state, to find damage. Thread-safe. */
    void check(IntConsumer onRead) {
        currentFiles.forEach(each -> each.check(onRead));
    }

    /** The generation number for the next state. */
    long next() {
        return meta.generation() + 1;
    }

    /** Returns the receiver for the next state. */
    StateWriter writer(long generation) {
        MvStateFile temporary = stateFile(file.states().sorting(generation), generation);
        return new StateWriter(blocks(generation), heads(generation), BlockSizes.DEFAULT, temporary);
    }

    /**
     * Writes the remaining blocks of the received state. The current state does not change, also if this fails.
     *
     * @param beforeWrite gets the size of each version before it is written; may throw
     */
    void write(long generation, StateWriter received, IntConsumer beforeWrite) {
        received.finish(beforeWrite);
        file.states().removeSorting(generation);
    }

    /**
     * Makes a written state the current one. The caller makes a checkpoint.
     *
     * @param indexBytes an upper limit for the size of its index
     */
    void replace(long generation, long indexBytes) {
        VersionStore next = hasRoomFor(indexBytes) ? open(generation) : openInstead(generation);
        current.retire();
        replaced.add(new Replaced(meta.generation(), current, damaged.what() != null));
        current = next;
        meta.generation(generation);
        damaged.replacedBy(generation);
    }

    private boolean hasRoomFor(long indexBytes) {
        long used = inMemory().mapToLong(VersionStore::indexBytes).sum();
        return used == 0 || used + indexBytes <= MemoryPlan.ofProcess().dataBytes();
    }

    private Stream<VersionStore> inMemory() {
        return Stream.concat(Stream.of(current), replaced.stream().map(Replaced::state));
    }

    /** Opens a state whose index needs the memory of the other ones. */
    private VersionStore openInstead(long generation) {
        inMemory().forEach(VersionStore::discardIndex);
        try {
            return open(generation);
        } catch (DamagedStateException unusable) {
            // the current state has no index, so it needs a replacement too
            damaged.found(meta.generation(), "cannot read the state that replaces it: " + unusable.getMessage());
            throw unusable;
        }
    }

    void remove(long generation) {
        file.states().remove(generation, file.meta());
    }

    /** Removes replaced states that are no longer being read. */
    void removeUnused() {
        replaced.removeIf(old -> {
            boolean unused = !old.state.isInUse();
            if (unused) {
                remove(old.generation);
            }
            return unused;
        });
    }

    /** Whether the file still has a damaged state. */
    boolean areDamaged() {
        return damaged.what() != null || replaced.stream().anyMatch(Replaced::damaged);
    }

    /** Passes on a state that is stored in two maps (format 1). */
    void readFormat1(StateSink sink) {
        long generation = meta.generation();
        Cursor<byte[], Version> live = file.states().live(generation).cursor(null);
        while (live.hasNext()) {
            byte[] key = live.next();
            sink.add(key, live.getValue());
        }
        Cursor<HistoryKey, Version> history = file.states().history(generation).cursor(null);
        while (history.hasNext()) {
            HistoryKey key = history.next();
            sink.add(key.key(), history.getValue());
        }
        String prefix = StateMaps.metaPrefix(generation);
        for (Map.Entry<String, byte[]> entry : file.meta().entrySet()) {
            if (entry.getKey().startsWith(prefix)) {
                sink.putMeta(entry.getKey().substring(prefix.length()), entry.getValue());
            }
        }
    }
}
