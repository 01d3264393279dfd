package dev.paxoskv.node.cli.offline;

import dev.paxoskv.node.cli.common.Causes;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.encryption.KeyMismatchException;
import dev.paxoskv.node.cli.encryption.KeyRing;
import dev.paxoskv.node.cli.location.SnapshotLocation;
import dev.paxoskv.node.cli.snapshot.SnapshotProgress;
import dev.paxoskv.node.input.Times;
import dev.paxoskv.node.snapshot.SnapshotException;
import dev.paxoskv.node.snapshot.SnapshotFile;
import dev.paxoskv.node.snapshot.SnapshotHeader;
import dev.paxoskv.node.snapshot.SnapshotSink;
import dev.paxoskv.node.snapshot.etcd.EtcdSnapshot;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** A snapshot file that a command reads. Errors end the command with a message that names the file. */
final class SnapshotInput {
    private static final int BUFFER_BYTES = 1 << 20;

    private SnapshotInput() {}

    /** Processes a snapshot of etcd. */
    interface Use<T> {
        T of(Path file) throws IOException;
    }

    /** The file if it is a snapshot of etcd. Only local files can be one, and only without encryption. */
    static Optional<Path> etcd(SnapshotLocation file, KeyRing keys) {
        return file.path().filter(path -> {
            try {
                return keys.isEmpty() && EtcdSnapshot.isOne(path);
            } catch (IOException _) {
                return false;
            }
        });
    }

    /** Reads the snapshot to its end, and reports the progress. */
    static SnapshotFile.Verified read(SnapshotLocation file, KeyRing keys, SnapshotSink sink, Console console) {
        return use(file.toString(), () -> {
            try (InputStream in = new BufferedInputStream(file.read(keys), BUFFER_BYTES)) {
                return SnapshotFile.read(in, new SnapshotProgress(console, sink));
            }
        });
    }

    /** Opens the snapshot for a restore, and says how old it is. */
    static void restore(SnapshotLocation file, KeyRing keys, RestoreOptions.Reader reader, Console console) {
        use(file.toString(), () -> {
            try (InputStream in = new BufferedInputStream(file.read(keys), BUFFER_BYTES)) {
                reader.read(sink -> {
                    SnapshotHeader header = use(
                                    file.toString(), () -> SnapshotFile.read(in, new SnapshotProgress(console, sink)))
                            .header();
                    console.err()
                            .println("the snapshot has revision " + header.revision() + ", and was taken at "
                                    + Times.withAge(header.takenMillis()));
                });
                return file;
            }
        });
    }

    /** Says which snapshot a file is. This needs no key. */
    static String describe(SnapshotLocation file) {
        return use(file.toString(), () -> {
            try (InputStream in = file.read(KeyRing.NONE)) {
                SnapshotHeader header = SnapshotFile.header(in);
                return "a snapshot of cluster " + header.genesis().cluster() + " at revision " + header.revision();
            } catch (KeyMismatchException encrypted) {
                if (encrypted.kind() != KeyMismatchException.Kind.OTHER_KEY) {
                    throw new SnapshotException("this is not a snapshot of PaxosKV", encrypted);
                }
                return "an encrypted snapshot";
            }
        });
    }

    static <T> T use(Path file, Use<T> use) {
        return use(file.toString(), () -> use.of(file));
    }

    /** Can fail with an {@link IOException}. */
    private interface Step<T> {
        T run() throws IOException;
    }

    private static <T> T use(String file, Step<T> step) {
        try {
            return step.run();
        } catch (SnapshotException rejected) {
            throw new CommandFailure(ExitCode.ERROR, file + ": " + rejected.getMessage());
        } catch (NoSuchFileException _) {
            throw new CommandFailure(ExitCode.ERROR, "no such file: " + file);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, "cannot read " + file + ": " + Causes.of(e));
        }
    }
}
