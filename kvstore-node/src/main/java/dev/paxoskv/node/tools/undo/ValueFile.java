package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A sorted map whose keys are in memory, and whose values are in a temporary file that only its owner can read.
 * Its failures are {@link LocationException}s. Used by one thread.
 */
public final class ValueFile implements Closeable {
    /** The revisions, the version and the lease. */
    private static final int NUMBER_BYTES = 4 * Long.BYTES;

    private final Path work;
    private final FileChannel file;
    private final Map<byte[], Place> places = new TreeMap<>(Keys::compare);
    private long end;

    /** A key keeps its place while its values fit, so the file does not grow with the number of writes. */
    private record Place(long position, int room, int length) {}

    public ValueFile(Path work) {
        this.work = work;
        try {
            file = FileChannel.open(
                    Files.createTempFile(Files.createDirectories(work), "paxoskv-revert-", ".values"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw LocationException.ofWorkDirectory(work, e);
        }
    }

    /** Adds or replaces a key. */
    public void add(KeyValue entry) {
        int length = NUMBER_BYTES + entry.value().length;
        Place place = places.get(entry.key());
        if (place != null && length <= place.room()) {
            place = new Place(place.position(), place.room(), length);
        } else {
            place = new Place(end, place == null ? length : 2 * length, length);
            end += place.room();
        }
        places.put(entry.key(), place);
        ByteBuffer bytes = ByteBuffer.allocate(length)
                .put(entry.value())
                .putLong(entry.createRevision())
                .putLong(entry.modRevision())
                .putLong(entry.version())
                .putLong(entry.lease())
                .flip();
        try {
            while (bytes.hasRemaining()) {
                file.write(bytes, place.position() + bytes.position());
            }
        } catch (IOException e) {
            throw LocationException.ofWorkDirectory(work, e);
        }
    }

    /** Returns the value of a key that was added. */
    public byte[] valueOf(byte[] key) {
        return entryOf(key).value();
    }

    KeyValue entryOf(byte[] key) {
        return read(key, Objects.requireNonNull(places.get(key)));
    }

    /** Returns all keys in their order. */
    Iterator<KeyValue> keys() {
        return places.entrySet().stream()
                .map(each -> read(each.getKey(), each.getValue()))
                .iterator();
    }

    private KeyValue read(byte[] key, Place place) {
        ByteBuffer bytes = ByteBuffer.allocate(place.length());
        try {
            while (bytes.hasRemaining()) {
                if (file.read(bytes, place.position() + bytes.position()) < 0) {
                    throw new EOFException("the temporary file of the values is truncated");
                }
            }
        } catch (IOException e) {
            throw LocationException.ofWorkDirectory(work, e);
        }
        byte[] value = new byte[place.length() - NUMBER_BYTES];
        bytes.flip().get(value);
        return new KeyValue(key, value, bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
