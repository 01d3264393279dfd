package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** Keeps the blocks of a state on the heap. Tests extend it to observe or damage them. */
public class HeapStateFile implements StateFile {
    private final ConcurrentSkipListMap<Long, byte[]> blocks = new ConcurrentSkipListMap<>();
    private final TreeMap<String, byte[]> meta = new TreeMap<>();
    private @Nullable HeapStateFile heads;
    private long bytes;

    /** Returns an independent copy, as after a crash that lost no writes. */
    public HeapStateFile copy() {
        HeapStateFile copy = new HeapStateFile();
        copy.blocks.putAll(blocks);
        copy.bytes = bytes;
        copy.meta.putAll(meta);
        copy.heads = heads == null ? null : heads.copy();
        return copy;
    }

    /** Returns another file, for the heads of these blocks. */
    public HeapStateFile heads() {
        if (heads == null) {
            heads = new HeapStateFile();
        }
        return heads;
    }

    /** The number of bytes in all blocks. Writer only. */
    public long bytes() {
        return bytes;
    }

    @Override
    public byte @Nullable [] get(long block) {
        return blocks.get(block);
    }

    @Override
    public void put(long block, byte[] content) {
        bytes += content.length - lengthOf(blocks.put(block, content));
    }

    @Override
    public void remove(long block) {
        bytes -= lengthOf(blocks.remove(block));
    }

    private static int lengthOf(byte @Nullable [] content) {
        return content == null ? 0 : content.length;
    }

    @Override
    public @Nullable Long next(long block) {
        return blocks.ceilingKey(block);
    }

    @Override
    public long size() {
        return blocks.size();
    }

    @Override
    public DamagedStateException damaged(String what) {
        return new DamagedStateException(what);
    }

    @Override
    public byte @Nullable [] meta(String name) {
        return meta.get(name);
    }

    @Override
    public void putMeta(String name, byte[] value) {
        meta.put(name, value);
    }

    @Override
    public void limitMemory() {}
}
