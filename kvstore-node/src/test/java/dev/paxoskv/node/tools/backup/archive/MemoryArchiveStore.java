package dev.paxoskv.node.tools.backup.archive;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;

/** Files in memory. Each change can fail, before or after it takes effect. One thread changes them. */
public final class MemoryArchiveStore implements ArchiveStore {
    private final NavigableMap<String, byte[]> files = new ConcurrentSkipListMap<>();
    private final List<Item> written = new ArrayList<>();
    private BooleanSupplier fails = () -> false;
    private int mostFiles = Integer.MAX_VALUE;

    /** Rejects new files while the store has this many, or more. */
    void limitTo(int files) {
        mostFiles = files;
    }

    public void failWhen(BooleanSupplier condition) {
        fails = condition;
    }

    NavigableMap<String, byte[]> files() {
        return files;
    }

    /** All uploads so far. */
    public List<Item> written() {
        return written;
    }

    private void mayFail() throws IOException {
        if (fails.getAsBoolean()) {
            throw new IOException("the bucket is full");
        }
    }

    @Override
    public List<String> directories() {
        return files.keySet().stream()
                .map(name -> name.substring(0, name.indexOf('/')))
                .distinct()
                .toList();
    }

    @Override
    public List<Item> list(String directory) {
        return files.subMap(directory + "/", directory + "0").entrySet().stream()
                .map(file -> new Item(file.getKey().substring(directory.length() + 1), file.getValue().length))
                .toList();
    }

    @Override
    public InputStream read(String name) throws IOException {
        byte[] content = files.get(name);
        if (content == null) {
            throw new NoSuchFileException(name);
        }
        return new ByteArrayInputStream(content);
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        mayFail();
        if (files.size() >= mostFiles) {
            throw new IOException("the bucket is full");
        }
        files.put(name, content);
        written.add(new Item(name, content.length));
        mayFail();
    }

    @Override
    public void write(String name, Content content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        content.writeTo(out);
        put(name, out.toByteArray());
    }

    @Override
    public void delete(String name) throws IOException {
        mayFail();
        files.remove(name);
        mayFail();
    }

    @Override
    public void deleteUnfinished(String directory, Instant before) {}

    @Override
    public void close() {}

    @Override
    public String toString() {
        return "memory";
    }
}
