package dev.paxoskv.node.cli.snapshot;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.CountedInput;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.HashCheckOption;
import dev.paxoskv.node.cli.common.ProgressBar;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.data.snapshot.etcd.EtcdAlarm;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.data.storage.EtcdDirectory;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.tools.backup.archive.LoadedSnapshot;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.archive.Unpacked;
import dev.paxoskv.node.tools.backup.encryption.Age;
import dev.paxoskv.node.tools.backup.encryption.Encryption;
import dev.paxoskv.node.tools.backup.encryption.KeyMismatchException;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An open snapshot of PaxosKV or etcd, from a file, a pipe or a bucket. It may be encrypted, and compressed before or after
 * that. Errors end the command with a message that names the file.
 */
public final class SnapshotInput {
    private final SnapshotLocation file;
    private final BufferedInputStream content;

    /** Whether the location has exactly the bytes of the content. */
    private final boolean plain;

    private final Encryption encryption;

    private SnapshotInput(SnapshotLocation file, BufferedInputStream content, boolean plain, Encryption encryption) {
        this.file = file;
        this.content = content;
        this.plain = plain;
        this.encryption = encryption;
    }

    interface Use {
        void of(SnapshotInput input) throws IOException;
    }

    private interface Pass<T> {
        T over(SnapshotInput input) throws IOException;
    }

    /**
     * Verifies a whole snapshot, and keeps the keys of a range. The caller closes the result.
     *
     * @param origin gets the id of its cluster, or {@link LoadedSnapshot#ETCD}, before the long read; may throw
     */
    public static LoadedSnapshot load(
            SnapshotLocation file,
            KeyRing keys,
            KeyRange range,
            WorkDirectory work,
            HashCheckOption hashCheck,
            Console console,
            Consumer<String> origin) {
        Consumer<String> warnings = warning -> console.err().println("warning: " + warning);
        return apply(file, keys, input -> {
            if (!input.isEtcd()) {
                Consumer<SnapshotHeader> check =
                        header -> origin.accept(header.genesis().cluster().toString());
                return LoadedSnapshot.of(sink -> input.read(sink.after(check), console), range, work.path(), warnings);
            }
            origin.accept(LoadedSnapshot.ETCD);
            long bytes = EtcdSnapshot.usedBytes(input.content);
            try (EtcdSnapshot etcd = input.etcd(work, hashCheck, console);
                    ProgressBar bar = new ProgressBar(console, "bytes read", bytes)) {
                bar.show(0);
                return LoadedSnapshot.ofEtcd(
                        (sink, slot) -> etcd.readInto(new ByteProgress(bar).of(sink), Limits.DEFAULT, slot),
                        range,
                        work.path(),
                        warnings);
            }
        });
    }

    /** Opens a snapshot for one pass. */
    static void open(SnapshotLocation file, KeyRing keys, Use use) {
        var _ = apply(file, keys, input -> {
            use.of(input);
            return input;
        });
    }

    private static <T> T apply(SnapshotLocation file, KeyRing keys, Pass<T> pass) {
        try {
            file.path().filter(Files::isDirectory).ifPresent(EtcdDirectory::reject);
            try (BufferedInputStream stored = Unpacked.buffered(file.read());
                    BufferedInputStream outer = Unpacked.of(stored)) {
                Encryption encryption = Age.peek(outer);
                try (BufferedInputStream inner = Unpacked.of(Age.decrypt(keys, outer, SnapshotException::new))) {
                    return pass.over(
                            new SnapshotInput(file, inner, keys.isEmpty() && outer.equals(stored), encryption));
                }
            }
        } catch (SnapshotException | IOException | StorageException e) {
            throw failure(file, e);
        }
    }

    /** Says which snapshot of PaxosKV a file is, or fails if it may be or contain something else. This needs no key. */
    static String describe(SnapshotLocation file) {
        try (BufferedInputStream stored = Unpacked.buffered(file.read())) {
            if (Unpacked.isZip(stored)) {
                throw new SnapshotException("this is not a snapshot of PaxosKV, but a zip archive");
            }
            try (BufferedInputStream outer = Unpacked.of(stored)) {
                if (EtcdSnapshot.isOne(outer)) {
                    throw new SnapshotException("this is not a snapshot of PaxosKV, but data of etcd");
                }
                SnapshotHeader header =
                        SnapshotFile.header(Unpacked.of(Age.decrypt(KeyRing.NONE, outer, SnapshotException::new)));
                return "a snapshot of cluster " + header.genesis().cluster() + " at revision " + header.revision();
            }
        } catch (KeyMismatchException encrypted) {
            if (encrypted.kind() != KeyMismatchException.Kind.OTHER_KEY) {
                throw failure(file, new SnapshotException("this is not a snapshot of PaxosKV", encrypted));
            }
            return "an encrypted snapshot";
        } catch (SnapshotException | IOException e) {
            throw failure(file, e);
        }
    }

    Encryption encryption() {
        return encryption;
    }

    boolean isEtcd() throws IOException {
        return EtcdSnapshot.isOne(content);
    }

    /** Reads a snapshot of PaxosKV to its end, and reports the progress. */
    SnapshotFile.Verified read(SnapshotSink sink, Console console) {
        try {
            return SnapshotFile.read(content, new SnapshotProgress(console, sink));
        } catch (SnapshotException e) {
            throw e.isForeign()
                    ? new SnapshotException(
                            e.getMessage() + ", nor one of etcd. Decompress it, unless it has the format gzip or zip."
                                    + " If it was transferred as text, copy it again in binary mode",
                            e)
                    : e;
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    /** Opens a snapshot of etcd that can be trusted. The caller closes it. */
    EtcdSnapshot etcd(WorkDirectory work, HashCheckOption hashCheck, Console console) throws IOException {
        EtcdSnapshot etcd = etcd(work, console);
        try {
            requireTrusted(etcd, hashCheck);
            return etcd;
        } catch (IOException | RuntimeException e) {
            etcd.close();
            throw e;
        }
    }

    /** Only a plain file needs no temporary copy. */
    private EtcdSnapshot etcd(WorkDirectory work, Console console) throws IOException {
        Optional<Path> direct = file.path().filter(path -> plain && Files.isRegularFile(path));
        try {
            return direct.isPresent() ? EtcdSnapshot.open(direct.get()) : copy(work, console);
        } catch (UncheckedIOException e) {
            throw LocationException.ofWorkDirectory(work.path(), Objects.requireNonNull(e.getCause()));
        }
    }

    private EtcdSnapshot copy(WorkDirectory work, Console console) throws IOException {
        try (ProgressBar bar = new ProgressBar(console, "bytes copied", EtcdSnapshot.usedBytes(content))) {
            return EtcdSnapshot.copyOf(Unpacked.buffered(new CountedInput(content, bar::show)), work.path());
        }
    }

    private static void requireTrusted(EtcdSnapshot etcd, HashCheckOption hashCheck) throws IOException {
        if (etcd.lacksChecksum() && hashCheck.requiresHash()) {
            throw new SnapshotException(
                    "it has no hash, so damaged values would not be noticed. It is either truncated,"
                            + " or the database of a member of etcd, which can lack writes that are only in its write-ahead"
                            + " log. Use a file from 'etcdctl snapshot save', or add --skip-hash-check");
        }
        for (EtcdAlarm alarm : etcd.alarms()) {
            if (alarm.isCorruption() && !hashCheck.acceptsCorruption()) {
                throw new SnapshotException("it has etcd's alarm CORRUPT for member " + Long.toHexString(alarm.member())
                        + ", so its data may be damaged. Check with 'etcdctl endpoint hashkv --cluster' that the saved"
                        + " member agrees with the majority, and then add --ignore-corrupt-alarm");
            }
        }
    }

    private static CommandFailure failure(SnapshotLocation file, Exception cause) {
        String message = switch (cause) {
            case NoSuchFileException _ -> "no such file: " + file;
            case IOException e -> "cannot read " + file + ": " + Causes.of(e);
            case StorageException e -> String.valueOf(e.getMessage());
            default -> file + ": " + cause.getMessage();
        };
        return new CommandFailure(ExitCode.ERROR, message);
    }
}
