package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.statemachine.store.Version;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.type.LongDataType;

/**
 * The maps of the states in a store file. A directory has one state, and a second one during an installation. Each has a
 * generation number, which is part of the names of its maps. The meta map has the current number.
 */
final class StateMaps {
    /** The blocks of a state, by number. */
    private static final String VERSIONS = "versions";

    /** The heads of the blocks: everything except the values. */
    private static final String HEADS = "heads";

    /** Temporary blocks while a state is sorted. */
    private static final String SORTING = "sorting";

    /** The current versions by key, and earlier ones by key and revision: the state in directories of format 1. */
    private static final String LIVE = "live";

    private static final String HISTORY = "history";

    private static final List<String> ALL = List.of(VERSIONS, HEADS, SORTING, LIVE, HISTORY);
    private static final Pattern NAME = Pattern.compile("(?:" + String.join("|", ALL) + ")(?:\\.(\\d+))?");

    private final MVStore store;
    private volatile boolean blocksIntact = true;

    StateMaps(MVStore store) {
        this.store = store;
    }

    private static String named(String map, long generation) {
        return generation == 0 ? map : map + "." + generation;
    }

    /** The prefix of this generation's meta entries. */
    static String metaPrefix(long generation) {
        return named("state", generation) + "/";
    }

    /**
     * Returns the blocks of a state.
     *
     * @param onDamage called when a damaged block is read
     */
    MVMap<Long, byte[]> versions(long generation, Runnable onDamage) {
        return StoreFile.openMap(store, named(VERSIONS, generation), LongDataType.INSTANCE, blockType(onDamage));
    }

    /** Returns the heads of the blocks. */
    MVMap<Long, byte[]> heads(long generation, Runnable onDamage) {
        return StoreFile.openMap(store, named(HEADS, generation), LongDataType.INSTANCE, blockType(onDamage));
    }

    private BlockType blockType(Runnable onDamage) {
        return new BlockType(() -> {
            blocksIntact = false;
            onDamage.run();
        });
    }

    /**
     * Whether all blocks and heads that were read from the file had the right checksum. It stays false after a repair, because
     * readers may still use the damaged state. Thread-safe.
     */
    boolean areBlocksIntact() {
        return blocksIntact;
    }

    MVMap<Long, byte[]> sorting(long generation) {
        return StoreFile.openMap(store, named(SORTING, generation), LongDataType.INSTANCE, BytesType.INSTANCE);
    }

    MVMap<byte[], Version> live(long generation) {
        return StoreFile.openMap(store, named(LIVE, generation), BytesType.INSTANCE, VersionType.INSTANCE);
    }

    MVMap<HistoryKey, Version> history(long generation) {
        return StoreFile.openMap(store, named(HISTORY, generation), HistoryKey.Type.INSTANCE, VersionType.INSTANCE);
    }

    /** The generations that have maps. */
    List<Long> generations() {
        return store.getMapNames().stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(1) == null ? 0L : Long.parseLong(name.group(1)))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Reads a state of any format completely, to find damage.
     *
     * @param onDamage called when a damaged block is read
     * @throws MVStoreException if a page cannot be read; MVStore may also throw an {@link AssertionError}
     */
    void readAll(long generation, Runnable onDamage) {
        readAll(VERSIONS, generation, () -> versions(generation, onDamage));
        readAll(HEADS, generation, () -> heads(generation, onDamage));
        readAll(LIVE, generation, () -> live(generation));
        readAll(HISTORY, generation, () -> history(generation));
    }

    private void readAll(String name, long generation, Supplier<MVMap<?, ?>> map) {
        if (store.hasMap(named(name, generation))) {
            map.get().cursor(null).forEachRemaining(_ -> {});
        }
    }

    /** Removes a state. Its pages are free as soon as no kept version of the file needs them. */
    void remove(long generation, MetaMap meta) {
        remove(VERSIONS, generation, () -> versions(generation, () -> {}));
        removeHeads(generation);
        removeSorting(generation);
        remove(LIVE, generation, () -> live(generation));
        remove(HISTORY, generation, () -> history(generation));
        meta.keySet().stream()
                .filter(name -> name.startsWith(metaPrefix(generation)))
                .toList()
                .forEach(meta::remove);
    }

    /** Removes the heads of the blocks of a state. */
    private void removeHeads(long generation) {
        remove(HEADS, generation, () -> heads(generation, () -> {}));
    }

    /** Removes the temporary blocks of a state. */
    void removeSorting(long generation) {
        remove(SORTING, generation, () -> sorting(generation));
    }

    private void remove(String name, long generation, Supplier<MVMap<?, ?>> map) {
        String named = named(name, generation);
        if (!store.hasMap(named)) {
            return;
        }
        try {
            MVMap<?, ?> removed = map.get();
            try {
                store.removeMap(removed);
            } catch (MVStoreException | AssertionError unreadable) {
                store.removeMap(removed); // it is empty now; the pages that a damaged one hides remain in the file
            }
        } catch (MVStoreException | AssertionError unreadable) {
            // its first page is damaged, so it cannot be opened, and remains in the file
        }
    }
}
