package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Archives in a directory. Each writer has its own temporary file, so several processes can share it. */
record DirectoryStore(Path root) implements ArchiveStore {
    private static final String UNFINISHED = ".part";
    private static final int BUFFER_BYTES = 64 << 10;

    @Override
    public List<String> directories() throws IOException {
        return entries(root).stream()
                .filter(DirectoryStore::mayBeDirectory)
                .map(path -> path.getFileName().toString())
                .toList();
    }

    /** An entry that cannot be examined counts, so that its reader reports the cause and not a missing archive. */
    private static boolean mayBeDirectory(Path entry) {
        return Files.exists(entry) ? Files.isDirectory(entry) : !Files.notExists(entry);
    }

    @Override
    public List<Item> list(String directory) throws IOException {
        List<Item> items = new ArrayList<>();
        for (Path file : entries(root.resolve(directory))) {
            try {
                items.add(new Item(file.getFileName().toString(), Files.size(file)));
            } catch (NoSuchFileException _) {
                // renamed or deleted meanwhile
            }
        }
        return items;
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> listing = Files.list(directory)) {
            List<Path> entries = listing.limit(MOST_FILES + 1L).toList();
            if (entries.size() > MOST_FILES) {
                throw new IOException(directory + " has more than " + MOST_FILES + " files");
            }
            return entries;
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public InputStream read(String name) throws IOException {
        return Files.newInputStream(root.resolve(name));
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        write(name, out -> out.write(content));
    }

    @Override
    public void write(String name, Content content) throws IOException {
        Path file = root.resolve(name).toAbsolutePath();
        createParent(file);
        Path unfinished = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + UNFINISHED);
        try (PartFile out = PartFile.open(unfinished, file)) {
            OutputStream buffered = new BufferedOutputStream(out, BUFFER_BYTES);
            content.writeTo(buffered);
            buffered.flush();
            out.complete(null);
        }
    }

    /** A file is durable only if its directories are. */
    private static void createParent(Path file) throws IOException {
        Path parent = file.getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            createParent(parent);
            PrivateFiles.createDirectories(parent);
            try (FileChannel above = FileChannel.open(parent.resolve(".."))) {
                above.force(true);
            }
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(root.resolve(name));
    }

    @Override
    public void deleteUnfinished(String directory, Instant before) throws IOException {
        for (Path entry : entries(root.resolve(directory))) {
            if (entry.toString().endsWith(UNFINISHED)) {
                deleteIfOlder(entry, before);
            } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                deleteUnfinished(directory + "/" + entry.getFileName(), before);
            }
        }
    }

    private static void deleteIfOlder(Path file, Instant before) throws IOException {
        try {
            if (Files.getLastModifiedTime(file).toInstant().isBefore(before)) {
                Files.delete(file);
            }
        } catch (NoSuchFileException _) {
            // its writer has finished
        }
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return root.toString();
    }
}
