package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.StateFiller;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.statemachine.command.Limits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * A temporary data directory that only its owner can read. It is also deleted if a signal ends the process. If it cannot be
 * written, the failure is a {@link LocationException}.
 */
final class Scratch implements AutoCloseable {
    private final Path parent;
    private final Path directory;
    private final NodeStorage storage;
    private final Thread atExit;

    /** Writes a new state, and completes its installation. */
    interface Filling<T> {
        T of(StateInstall install) throws IOException;
    }

    private Scratch(Path parent, Path directory, NodeStorage storage) {
        this.parent = parent;
        this.directory = directory;
        this.storage = storage;
        this.atExit = new Thread(() -> delete(directory));
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    static Scratch in(Path parent) {
        Path directory;
        try {
            directory = Files.createTempDirectory(Files.createDirectories(parent), "paxoskv-replay-");
        } catch (IOException e) {
            throw LocationException.ofWorkDirectory(parent, e);
        }
        try {
            NodeStorage storage =
                    StorageEngines.named(StorageEngines.DEFAULT).open(directory, StorageOptions.withoutLog());
            storage.space().stopWaiting(); // on a full volume, the command must fail
            return new Scratch(parent, directory, storage);
        } catch (RuntimeException e) {
            delete(directory);
            throw explained(parent, e);
        }
    }

    NodeStorage storage() {
        return storage;
    }

    /** Installs a snapshot, and returns its header. */
    SnapshotHeader load(ArchiveFiles files, Part.Snapshot snapshot) throws IOException {
        return install(install -> {
            StateFiller filler = StateFiller.sameCluster(install.state(), Limits.DEFAULT);
            files.read(snapshot, filler.after(SnapshotHeader::requireSupported));
            SnapshotHeader header = filler.complete();
            install.complete(header.slot(), header.configurations());
            return header;
        });
    }

    <T> T install(Filling<T> filling) throws IOException {
        try (StateInstall install = storage.install()) {
            return filling.of(install);
        } catch (StorageException e) {
            throw explained(e);
        }
    }

    /** Returns the exception to throw for a failure of the storage, whose own message is about a node. */
    RuntimeException explained(RuntimeException failure) {
        return explained(parent, failure);
    }

    private static RuntimeException explained(Path parent, RuntimeException failure) {
        RuntimeException explained = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError heap) {
                throw heap;
            }
            if (cause instanceof IOException io) {
                explained = LocationException.ofWorkDirectory(parent, io);
            }
        }
        return explained;
    }

    @Override
    public void close() {
        try {
            storage.close();
        } catch (StorageException _) {
            // its last writes are not needed
        } finally {
            delete(directory);
            try {
                Runtime.getRuntime().removeShutdownHook(atExit);
            } catch (IllegalStateException _) {
                // the process is ending
            }
        }
    }

    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException _) {
            // a leftover must not hide the result of the command
        }
    }
}
