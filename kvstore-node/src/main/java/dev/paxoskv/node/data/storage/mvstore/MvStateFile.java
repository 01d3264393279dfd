package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.versions.StateFile;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.LazyBytes;
import java.nio.ByteBuffer;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/** The blocks of a state, or temporary ones, in a map of the store file. */
final class MvStateFile implements StateFile {
    private final MVMap<Long, byte[]> blocks;
    private final BooleanSupplier verified;
    private final MetaMap meta;
    private final long generation;
    private final DamagedState damaged;
    private final Failure failure;
    private final Runnable limitMemory;
    private final IntConsumer pace;
    private volatile BooleanSupplier stopped = () -> false;

    /**
     * Creates a state file.
     *
     * @param blocks the blocks
     * @param verified see {@link #isVerified}
     * @param meta the meta map of the store file
     * @param generation the generation of the state, which determines the names of its meta entries
     * @param damaged receives damage
     * @param failure knows whether a checkpoint has failed, which closes the file
     * @param limitMemory writes unsaved blocks to disk if there are too many
     * @param pace gets the bytes that each change adds; may wait
     */
    MvStateFile(
            MVMap<Long, byte[]> blocks,
            BooleanSupplier verified,
            MetaMap meta,
            long generation,
            DamagedState damaged,
            Failure failure,
            Runnable limitMemory,
            IntConsumer pace) {
        this.blocks = blocks;
        this.verified = verified;
        this.meta = meta;
        this.generation = generation;
        this.damaged = damaged;
        this.failure = failure;
        this.limitMemory = limitMemory;
        this.pace = pace;
    }

    /** Makes reads fail as soon as a condition holds, which ends the load of an index. */
    void cancelReadsIf(BooleanSupplier condition) {
        stopped = condition;
    }

    @Override
    public byte @Nullable [] get(long block) {
        return read(() -> blocks.get(block));
    }

    @Override
    public @Nullable ByteBuffer borrow(long block) {
        return read(() -> BlockType.borrow(blocks, block));
    }

    private <T> @Nullable T read(Supplier<@Nullable T> reader) {
        if (stopped.getAsBoolean()) {
            throw new CancellationException("the node is stopping");
        }
        MVStore.TxCounter used = blocks.getStore().registerVersionUsage();
        try {
            return reader.get();
        } catch (MVStoreException | AssertionError e) {
            throw unreadable(e);
        } finally {
            blocks.getStore().deregisterVersionUsage(used);
        }
    }

    @Override
    public boolean isVerified() {
        return verified.getAsBoolean();
    }

    @Override
    public void put(long block, byte[] content) {
        try {
            blocks.put(block, content);
        } catch (MVStoreException | AssertionError e) {
            throw unreadable(e);
        }
        pace.accept(content.length);
    }

    @Override
    public void remove(long block) {
        try {
            blocks.remove(block);
        } catch (MVStoreException | AssertionError e) {
            throw unreadable(e);
        }
        pace.accept(0);
    }

    @Override
    public @Nullable Long next(long block) {
        try {
            return blocks.ceilingKey(block);
        } catch (MVStoreException | AssertionError e) {
            throw unreadable(e);
        }
    }

    @Override
    public long size() {
        return blocks.sizeAsLong();
    }

    @Override
    public DamagedStateException damaged(String what) {
        damaged.found(generation, what);
        return new DamagedStateException(what);
    }

    /** Returns the exception for a failure; MVStore checks some data with assertions. */
    private RuntimeException unreadable(Throwable e) {
        failure.check(); // a closed file is not damaged
        if (e instanceof MVStoreException other && !isDamage(other)) {
            return other;
        }
        DamagedStateException found = damaged("cannot read a page of its blocks: " + e.getMessage());
        found.initCause(e);
        return found;
    }

    private static boolean isDamage(MVStoreException e) {
        return switch (e.getErrorCode()) {
            case DataUtils.ERROR_READING_FAILED, DataUtils.ERROR_FILE_CORRUPT, DataUtils.ERROR_CHUNK_NOT_FOUND -> true;
            default -> false;
        };
    }

    /**
     * Reads all blocks, to find damage. Thread-safe.
     *
     * @param onRead called with the number of bytes after each block; may wait
     */
    void check(IntConsumer onRead) {
        MVStore store = blocks.getStore();
        MVStore.TxCounter used = store.registerVersionUsage();
        try {
            store.setCacheSize(store.getCacheSize() << 10); // empties it, because it may contain old data of the file
            Cursor<Long, byte[]> all = blocks.cursor(null);
            while (all.hasNext()) {
                all.next();
                onRead.accept(all.getValue().length);
            }
        } catch (MVStoreException | AssertionError e) {
            RuntimeException found = unreadable(e);
            if (!(found instanceof DamagedStateException)) {
                throw found;
            }
        } finally {
            store.deregisterVersionUsage(used);
        }
    }

    @Override
    public byte @Nullable [] meta(String name) {
        try {
            return meta.get(StateMaps.metaPrefix(generation) + name);
        } catch (MVStoreException e) {
            throw failure.explain(e);
        }
    }

    @Override
    public void putMeta(String name, byte[] value) {
        putMeta(name, LazyBytes.of(value));
    }

    @Override
    public void putMeta(String name, LazyBytes value) {
        try {
            meta.put(StateMaps.metaPrefix(generation) + name, value);
        } catch (MVStoreException e) {
            throw failure.explain(e);
        }
    }

    @Override
    public void limitMemory() {
        limitMemory.run();
    }
}
