package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.statemachine.store.LazyBytes;
import java.nio.ByteBuffer;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.StringDataType;
import org.jspecify.annotations.Nullable;

/**
 * The few named entries of the store file. The thread that writes a checkpoint encodes those that are lazy. Thread-safe.
 *
 * <p>MVStore keeps the roots of its {@linkplain StoreFile#VERSIONS_TO_KEEP last versions} on the heap, and the entry with all leases
 * and sessions can have many MiB. No reader opens these versions, so a large value that was replaced drops its bytes.
 */
final class MetaMap extends AbstractMap<String, byte[]> {
    private static final int LARGE_BYTES = 64 << 10;

    private final MVStore store;
    private final MVMap<String, Value> map;
    private final Queue<Replaced> replaced = new ConcurrentLinkedQueue<>();

    private static final class Value {
        final int length;

        /** Null after the value was replaced. */
        volatile @Nullable LazyBytes bytes;

        Value(LazyBytes bytes) {
            this.bytes = bytes;
            length = bytes.length();
        }
    }

    /** @param version that of the store afterwards. The commit that has begun this version may still write the value */
    private record Replaced(Value value, long version) {}

    MetaMap(MVStore store) {
        this.store = store;
        map = StoreFile.openMap(store, "meta", StringDataType.INSTANCE, new LazyType());
    }

    int getId() {
        return map.getId();
    }

    @Override
    public boolean containsKey(Object name) {
        return map.containsKey(name);
    }

    @Override
    public byte @Nullable [] get(Object name) {
        Value value = map.get(name);
        if (value == null) {
            return null;
        }
        LazyBytes bytes = value.bytes;
        return bytes == null ? get(name) : bytes.get(); // replaced meanwhile
    }

    @Override
    public byte @Nullable [] put(String name, byte[] value) {
        return put(name, LazyBytes.of(value));
    }

    byte @Nullable [] put(String name, LazyBytes value) {
        return retire(map.put(name, new Value(value)));
    }

    @Override
    public byte @Nullable [] remove(Object name) {
        return retire(map.remove(name));
    }

    @Override
    public Set<String> keySet() {
        return map.keySet();
    }

    /** Returns a copy. */
    @Override
    public Set<Entry<String, byte[]>> entrySet() {
        Map<String, byte[]> copy = new TreeMap<>();
        map.keySet().forEach(name -> copy.computeIfAbsent(name, this::get));
        return Collections.unmodifiableMap(copy).entrySet();
    }

    /** Returns the bytes of a value that has left the map. */
    private byte @Nullable [] retire(@Nullable Value value) {
        if (value == null) {
            return null;
        }
        byte[] bytes = Objects.requireNonNull(value.bytes).get();
        if (value.length >= LARGE_BYTES) {
            replaced.add(new Replaced(value, store.getCurrentVersion()));
        }
        return bytes;
    }

    /** Runs during a commit. Commits never overlap, so none needs the values that were replaced before this one began. */
    private void dropReplaced() {
        Replaced oldest = replaced.peek();
        while (oldest != null && oldest.version() < store.getCurrentVersion()) {
            replaced.remove().value().bytes = null;
            oldest = replaced.peek();
        }
    }

    /** Has the stored form of {@link BytesType}. */
    private final class LazyType extends BasicDataType<Value> {
        private static final int OVERHEAD_BYTES = 24;

        @Override
        public int getMemory(Value value) {
            return OVERHEAD_BYTES + value.length;
        }

        @Override
        public void write(WriteBuffer out, Value value) {
            dropReplaced();
            BytesType.INSTANCE.write(out, Objects.requireNonNull(value.bytes).get());
        }

        @Override
        public Value read(ByteBuffer in) {
            return new Value(LazyBytes.of(BytesType.INSTANCE.read(in)));
        }

        @Override
        public Value[] createStorage(int size) {
            return new Value[size];
        }
    }
}
