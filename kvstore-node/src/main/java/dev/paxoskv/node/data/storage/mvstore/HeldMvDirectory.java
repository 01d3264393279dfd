package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.HeldDirectory.Content;
import dev.paxoskv.node.data.storage.HistoryFile;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.OfflineLog;
import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.NewestChunk;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryDisk;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces the files of a data directory, so that a mixture of old and new files never opens. The steps:
 * <ol>
 * <li>The new data is built in {@link #BUILDING}, which is renamed to {@link #COMPLETE}.
 * <li>The old files are moved away, the store file first, because no node opens a directory without it.
 * <li>{@link #COMPLETE} is renamed to {@link #MOVING}. This shows that journal files in the directory belong to the new data
 * from now on.
 * <li>The new files are moved up, the store file last.
 * </ol>
 *
 * <p>Every step is durable before the next. As long as the old store file is there, the new data must not be used. A
 * node may have changed the old data since.
 */
final class HeldMvDirectory implements HeldDirectory {
    static final String BUILDING = "new-data.building";
    static final String COMPLETE = "new-data.complete";
    static final String MOVING = "new-data.moving";
    private static final String JOURNAL = "journal";

    private final Path directory;
    private final DirectoryLock lock;

    HeldMvDirectory(Path directory, DirectoryLock lock) {
        this.directory = directory;
        this.lock = lock;
    }

    @Override
    public Content content() {
        if (exists(StoreFile.NAME)) {
            return Content.DATA;
        }
        if (exists(COMPLETE) || exists(MOVING)) {
            return Content.HALF_REPLACED;
        }
        return attempt("inspect", () -> {
            DataDirectory.requireEmpty(new DirectoryDisk(directory), BUILDING);
            return exists(BUILDING) ? Content.UNFINISHED : Content.EMPTY;
        });
    }

    @Override
    public NodeStorage open(StorageOptions options) {
        return DataDirectory.open(new DirectoryDisk(directory), () -> {}, options, SafeFileStore::new);
    }

    @Override
    public OfflineLog read() {
        return DataDirectory.openOffline(new DirectoryDisk(directory), () -> {});
    }

    @Override
    public Path beginReplacement() {
        abandonReplacement();
        return attempt("create a directory in", () -> PrivateFiles.createDirectories(directory.resolve(BUILDING)));
    }

    @Override
    public void abandonReplacement() {
        if (content() == Content.HALF_REPLACED) {
            throw new IllegalStateException("the new data is already replacing the old data");
        }
        attempt("delete unneeded files in", () -> {
            delete(directory.resolve(BUILDING));
            delete(directory.resolve(COMPLETE));
            delete(directory.resolve(MOVING));
            return directory;
        });
    }

    @Override
    public Optional<Path> replace() {
        return attempt("replace the data in", () -> {
            if (exists(BUILDING)) {
                step(BUILDING, COMPLETE);
            }
            Optional<Path> retired = Optional.empty();
            if (exists(COMPLETE)) {
                retired = retire();
                step(COMPLETE, MOVING);
            }
            moveIn();
            return retired.or(this::lastRetired);
        });
    }

    private Optional<Path> retire() throws IOException {
        if (exists(StoreFile.NAME)) {
            Path retired = directory.resolve(RETIRED + (retiredBefore() + 1));
            PrivateFiles.createDirectories(retired);
            move(List.of(StoreFile.NAME), directory, retired);
        }
        Optional<Path> retired = lastRetired();
        if (retired.isPresent()) {
            move(others(directory), directory, retired.get());
        }
        return retired;
    }

    private void moveIn() throws IOException {
        Path from = directory.resolve(MOVING);
        move(others(from), from, directory);
        if (Files.exists(from.resolve(StoreFile.NAME))) {
            move(List.of(StoreFile.NAME), from, directory);
        }
        delete(from);
    }

    private void step(String from, String to) throws IOException {
        new DirectoryDisk(directory.resolve(from)).syncDirectory();
        Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
        new DirectoryDisk(directory).syncDirectory();
    }

    private static void move(List<String> names, Path from, Path to) throws IOException {
        for (String name : names) {
            Files.move(from.resolve(name), to.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
        new DirectoryDisk(to).syncDirectory();
        new DirectoryDisk(from).syncDirectory();
    }

    /** The files that belong to the store file. */
    private static List<String> others(Path in) throws IOException {
        return new DirectoryDisk(in)
                .list().stream()
                        .filter(name -> name.startsWith(JOURNAL)
                                || name.equals(NewestChunk.FILE)
                                || name.equals(HistoryFile.NAME)
                                || name.equals(NodeStorage.UNDO_DIRECTORY))
                        .toList();
    }

    private Optional<Path> lastRetired() {
        long last = retiredBefore();
        return last == 0 ? Optional.empty() : Optional.of(directory.resolve(RETIRED + last));
    }

    /** The highest number in use. An administrator may have deleted lower ones. */
    private long retiredBefore() {
        return attempt("inspect", () -> {
            try (Stream<Path> entries = Files.list(directory)) {
                return entries.map(entry -> entry.getFileName().toString())
                        .filter(HeldDirectory::isRetired)
                        .mapToLong(name -> Long.parseLong(name.substring(RETIRED.length())))
                        .max()
                        .orElse(0);
            }
        });
    }

    private boolean exists(String name) {
        return Files.exists(directory.resolve(name));
    }

    private static void delete(Path tree) throws IOException {
        if (!Files.exists(tree)) {
            return;
        }
        List<Path> all;
        try (Stream<Path> found = Files.walk(tree)) {
            all = found.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path each : all) {
            Files.delete(each);
        }
    }

    private interface Work<T> {
        T run() throws IOException;
    }

    private <T> T attempt(String what, Work<T> work) {
        try {
            return work.run();
        } catch (IOException e) {
            throw new StorageException(
                    "Cannot " + what + " " + directory + ": " + e
                            + ". Check the free space and the permissions of this user, then try again.",
                    e);
        }
    }

    @Override
    public void close() {
        lock.close();
    }
}
