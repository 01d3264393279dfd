package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.StateWriter;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/**
 * The states in a store file: the current one, one that is being installed, and replaced ones that are still being read. The
 * applier calls everything except {@link #current()}, {@link #isLoaded()} and {@link #indexBytes()}, which are thread-safe.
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

    /** The generation of the current state. That of the file is newer between an installation and its load. */
    private long currentGeneration;

    private volatile boolean loaded;

    /** The expected size of the index that is not loaded yet. */
    private volatile long unloadedBytes;

    /** The blocks of the current state and their heads; empty if they are too damaged to be opened. */
    private volatile List<MvStateFile> currentFiles = List.of();

    /** A state that another one has replaced. */
    private record Replaced(long generation, VersionStore state, boolean damaged) {}

    /**
     * Removes all states except the current one, which {@link #load} opens.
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
        currentGeneration = meta.generation();
        unloadedBytes = meta.indexBytes();
        meta.damage().ifPresent(known -> damaged.found(currentGeneration, known));
        loaded = damaged.what() != null;
        String prefix = StateMaps.metaPrefix(currentGeneration);
        current = withoutKeys(loaded ? _ -> null : name -> file.meta().get(prefix + name));
    }

    private VersionStore withoutKeys(Function<String, byte @Nullable []> entries) {
        NoStateFile nothing = new NoStateFile(entries);
        return new VersionStore(nothing, nothing, cacheBytes, BlockSizes.DEFAULT, nanoTime);
    }

    boolean isLoaded() {
        return loaded;
    }

    /** Whether the blocks of the current state could be opened. Otherwise nothing can have changed them. */
    boolean isOpen() {
        return !currentFiles.isEmpty();
    }

    /** The memory of the index. It counts before it is loaded, so that a full member does not report room meanwhile. */
    long indexBytes() {
        return loaded ? current.indexBytes() : unloadedBytes;
    }

    /** Makes the state of the file the current one. If it is damaged, it appears empty until it is replaced. */
    void load(BooleanSupplier stopped) {
        if (loaded) {
            return;
        }
        long generation = meta.generation();
        boolean replaces = generation != currentGeneration;
        if (replaces && !hasRoomFor(unloadedBytes)) {
            inMemory().forEach(VersionStore::discardIndex);
        }
        try {
            use(open(generation, stopped));
            if (replaces) {
                damaged.replacedBy(generation);
            }
        } catch (DamagedStateException found) {
            giveUp(String.valueOf(found.getMessage()));
        } catch (MVStoreException | AssertionError unreadable) {
            giveUp("cannot read its blocks: " + unreadable.getMessage());
        }
        loaded = true;
    }

    private void giveUp(String damage) {
        if (meta.generation() == currentGeneration) {
            damaged.found(currentGeneration, damage);
        } else {
            damaged.replacedByDamaged(meta.generation(), damage);
        }
        currentFiles = List.of();
        use(withoutKeys(_ -> null));
    }

    private void use(VersionStore next) {
        if (meta.generation() != currentGeneration) {
            current.retire();
            replaced.add(new Replaced(currentGeneration, current, damaged.what() != null));
            currentGeneration = meta.generation();
        }
        current = next;
    }

    VersionStore current() {
        return current;
    }

    private VersionStore open(long generation, BooleanSupplier stopped) {
        MvStateFile blocks = blocks(generation);
        MvStateFile heads = heads(generation);
        heads.cancelReadsIf(stopped);
        VersionStore opened = new VersionStore(blocks, heads, cacheBytes, BlockSizes.DEFAULT, nanoTime);
        heads.cancelReadsIf(() -> false);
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
        return new MvStateFile(
                blocks, file.states()::areBlocksIntact, file.meta(), generation, damaged, failure, limitMemory, pace);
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
     * Makes a written state that of the file. The caller makes a checkpoint, and calls {@link #load}.
     *
     * @param indexBytes an upper limit for the size of its index
     */
    void replace(long generation, long indexBytes) {
        meta.generation(generation);
        meta.indexBytes(indexBytes);
        unloadedBytes = indexBytes;
        loaded = false;
    }

    private boolean hasRoomFor(long indexBytes) {
        long used = inMemory().mapToLong(VersionStore::indexBytes).sum();
        return used == 0 || used + indexBytes <= MemoryPlan.ofProcess().dataBytes();
    }

    private Stream<VersionStore> inMemory() {
        return Stream.concat(Stream.of(current), replaced.stream().map(Replaced::state));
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
