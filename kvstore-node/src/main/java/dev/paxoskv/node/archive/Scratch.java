package dev.paxoskv.node.archive;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.snapshot.SnapshotHeader;
import dev.paxoskv.node.snapshot.StateFiller;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.storage.NodeStorage;
import dev.paxoskv.node.storage.StateInstall;
import dev.paxoskv.node.storage.StorageEngines;
import dev.paxoskv.node.storage.StorageListener;
import dev.paxoskv.node.storage.StorageOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A temporary data directory that only its owner can read. It is also deleted if a signal ends the process. */
final class Scratch implements AutoCloseable {
    /** The journal is not used. */
    private static final StorageOptions OPTIONS = new StorageOptions(
            StorageOptions.MIN_SEGMENT_BYTES, StorageOptions.defaults().cacheMegabytes(), StorageListener.NONE);

    private final Path directory;
    private final NodeStorage storage;
    private final Thread atExit;

    private Scratch(Path directory, NodeStorage storage) {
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
            throw new ArchiveException("cannot create a directory in " + parent + "; choose another --work-dir", e);
        }
        try {
            NodeStorage storage = StorageEngines.named(StorageEngines.DEFAULT).open(directory, OPTIONS);
            storage.space().stopWaiting(); // on a full volume, the command must fail
            return new Scratch(directory, storage);
        } catch (RuntimeException e) {
            delete(directory);
            throw e;
        }
    }

    NodeStorage storage() {
        return storage;
    }

    /** Installs a snapshot, and returns its header. */
    SnapshotHeader load(ArchiveFiles files, Part.Snapshot snapshot) throws IOException {
        try (StateInstall install = storage.install()) {
            StateFiller filler = StateFiller.sameCluster(install.state(), Limits.DEFAULT);
            files.read(snapshot, filler);
            SnapshotHeader header = filler.complete();
            if (header.featureLevel() > Envelope.PROTOCOL_VERSION) {
                throw files.unusable(snapshot, "it is from a newer version of PaxosKV; use that version");
            }
            install.complete(header.slot(), header.configurations());
            return header;
        }
    }

    @Override
    public void close() {
        try {
            storage.close();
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

    @Override
    public String toString() {
        return directory.toString();
    }
}
