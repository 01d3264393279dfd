package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.versions.StateFile;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A read-only file without blocks, in place of one that is damaged or not loaded. */
final class NoStateFile implements StateFile {
    private final Function<String, byte @Nullable []> meta;

    NoStateFile(Function<String, byte @Nullable []> meta) {
        this.meta = meta;
    }

    @Override
    public byte @Nullable [] get(long block) {
        return null;
    }

    @Override
    public void put(long block, byte[] content) {
        throw readOnly();
    }

    @Override
    public void remove(long block) {
        throw readOnly();
    }

    @Override
    public @Nullable Long next(long block) {
        return null;
    }

    @Override
    public long size() {
        return 0;
    }

    @Override
    public DamagedStateException damaged(String what) {
        return new DamagedStateException(what);
    }

    @Override
    public byte @Nullable [] meta(String name) {
        return meta.apply(name);
    }

    @Override
    public void putMeta(String name, byte[] value) {
        throw readOnly();
    }

    @Override
    public void limitMemory() {}

    private static IllegalStateException readOnly() {
        return new IllegalStateException("the state must be loaded or replaced first");
    }
}
