package dev.paxoskv.node.data.storage.mvstore;

import java.nio.ByteBuffer;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.DataType;

/**
 * Wraps a type to measure its objects one by one. By default, MVStore estimates the memory of a page from samples, and
 * ignores the size of replaced values. But the limits for unsaved changes and for the buffer depend on exact sizes, and
 * values have between zero and a million bytes.
 *
 * @param <T> the objects
 */
final class ExactType<T> implements DataType<T> {
    /** MVStore splits pages long before they have this number of keys. */
    private static final int MOST_KEYS = 1 << 16;

    private final DataType<T> type;

    ExactType(DataType<T> type) {
        this.type = type;
    }

    @Override
    public boolean isMemoryEstimationAllowed() {
        return false;
    }

    @Override
    public int getMemory(T object) {
        return type.getMemory(object);
    }

    @Override
    public int compare(T a, T b) {
        return type.compare(a, b);
    }

    @Override
    public int binarySearch(T key, Object storage, int size, int initialGuess) {
        return type.binarySearch(key, storage, size, initialGuess);
    }

    @Override
    public void write(WriteBuffer out, T object) {
        type.write(out, object);
    }

    @Override
    public void write(WriteBuffer out, Object storage, int length) {
        type.write(out, storage, length);
    }

    @Override
    public T read(ByteBuffer in) {
        return type.read(in);
    }

    @Override
    public void read(ByteBuffer in, Object storage, int length) {
        type.read(in, storage, length);
    }

    @Override
    public T[] createStorage(int size) {
        if (size > MOST_KEYS) {
            throw DataUtils.newMVStoreException(DataUtils.ERROR_FILE_CORRUPT, "a page of {0} keys", size);
        }
        return type.createStorage(size);
    }
}
