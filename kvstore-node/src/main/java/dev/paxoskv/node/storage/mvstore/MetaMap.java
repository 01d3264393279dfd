package dev.paxoskv.node.storage.mvstore;

import dev.paxoskv.node.statemachine.store.LazyBytes;
import java.nio.ByteBuffer;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.StringDataType;
import org.jspecify.annotations.Nullable;

/** The few named entries of the store file. The thread that writes a checkpoint encodes those that are lazy. Thread-safe. */
final class MetaMap extends AbstractMap<String, byte[]> {
    private final MVMap<String, LazyBytes> map;

    MetaMap(MVStore store) {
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
        return read(map.get(name));
    }

    @Override
    public byte @Nullable [] put(String name, byte[] value) {
        return put(name, LazyBytes.of(value));
    }

    byte @Nullable [] put(String name, LazyBytes value) {
        return read(map.put(name, value));
    }

    @Override
    public byte @Nullable [] remove(Object name) {
        return read(map.remove(name));
    }

    @Override
    public Set<String> keySet() {
        return map.keySet();
    }

    /** Returns a copy. */
    @Override
    public Set<Entry<String, byte[]>> entrySet() {
        Map<String, byte[]> copy = new TreeMap<>();
        map.forEach((name, value) -> copy.put(name, value.get()));
        return Collections.unmodifiableMap(copy).entrySet();
    }

    private static byte @Nullable [] read(@Nullable LazyBytes value) {
        return value == null ? null : value.get();
    }

    /** Has the stored form of {@link BytesType}. */
    private static final class LazyType extends BasicDataType<LazyBytes> {
        private static final int OVERHEAD_BYTES = 24;

        @Override
        public int getMemory(LazyBytes value) {
            return OVERHEAD_BYTES + value.length();
        }

        @Override
        public void write(WriteBuffer out, LazyBytes value) {
            BytesType.INSTANCE.write(out, value.get());
        }

        @Override
        public LazyBytes read(ByteBuffer in) {
            return LazyBytes.of(BytesType.INSTANCE.read(in));
        }

        @Override
        public LazyBytes[] createStorage(int size) {
            return new LazyBytes[size];
        }
    }
}
