package dev.paxoskv.node.cli.snapshot;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.OutputFile;
import dev.paxoskv.node.cli.common.TextInput;
import dev.paxoskv.node.cli.login.PasswordFile;
import dev.paxoskv.node.cli.recovery.EtcdReport;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.etcd.EtcdExport;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv snapshot export FILE}: converts a snapshot into one of etcd. */
@Command(
        name = "export",
        description = "Convert a snapshot into one that 'etcdutl snapshot restore' accepts.",
        footer = """
                The new snapshot keeps the keys, revisions, history, leases, users and roles. It lacks quotas, \
                classes, and the passwords that were set in PaxosKV, and the command lists those. FILE can also be a \
                pipe, a gzip file, or a zip archive with one file.

                The command needs temporary space of the size of FILE in the directory of OUT. If OUT is a pipe \
                or in a bucket, it uses the system's temporary directory. If the command fails, an existing file is \
                unchanged. If OUT is -, the result goes to standard error.

                JSON fields: format, revision, compact_revision, versions, leases, users, roles, auth_enabled, \
                size_bytes, sha256, lost_passwords, lost_quotas, lost_classes. 'lost_passwords' has the names of the \
                users.

                Examples:
                  paxoskv snapshot export backup.snapshot --format etcd --to etcd.db
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
public final class SnapshotExportCommand implements Callable<Integer> {
    /** The default of etcd's {@code --quota-backend-bytes}. */
    private static final long ETCD_QUOTA_BYTES = 2L << 30;

    private final Console console;

    /** The formats that a snapshot can be converted into. */
    enum Format {
        ETCD
    }

    @Parameters(paramLabel = "FILE", description = "The snapshot: a file, s3://BUCKET/KEY, or - for standard input.")
    private @Nullable SnapshotLocation file;

    @Option(names = "--format", paramLabel = "FORMAT", required = true, description = "The format of OUT: etcd.")
    private @Nullable Format format;

    @Option(
            names = "--to",
            paramLabel = "OUT",
            required = true,
            description = "The new snapshot: a file, s3://BUCKET/KEY, or - for standard output.")
    private OutputFile.@Nullable OrObject to;

    @Option(names = "--force", description = "Replace OUT if it exists.")
    private boolean force;

    @Option(
            names = "--root-password-file",
            paramLabel = "FILE",
            description = "Give the user root the password in this file; - for standard input.")
    private @Nullable String rootPasswordFile;

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    @Mixin
    private Output output = new Output();

    SnapshotExportCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        SnapshotLocation source = Objects.requireNonNull(file, "picocli sets it");
        OutputFile target = Objects.requireNonNull(to, "picocli sets it");
        target.requireBinary();
        try {
            report(export(source, target.location()), target.forResult());
            if (!encryption.keys().isEmpty()) {
                console.err().println("warning: " + target + " is not encrypted, so that etcdutl can read it");
            }
            return ExitCode.OK;
        } catch (SnapshotException rejected) {
            throw new CommandFailure(ExitCode.ERROR, source + ": " + rejected.getMessage());
        } catch (UncheckedIOException failed) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "cannot write temporary files in " + scratchDirectory(target.location()) + ": "
                            + Causes.of(Objects.requireNonNull(failed.getCause())));
        } catch (IOException failed) {
            throw target.failure(failed);
        }
    }

    private EtcdExport.Result export(SnapshotLocation source, SnapshotLocation target) throws IOException {
        if (!target.isStandardOutput() && isSame(source, target)) {
            throw new CommandFailure(ExitCode.USAGE, "--to must not be the snapshot itself: " + target);
        }
        requireFree(target);
        String rootPassword =
                rootPasswordFile == null ? null : PasswordFile.read(new TextInput(console, rootPasswordFile));
        try (EtcdExport export = new EtcdExport(scratchDirectory(target))) {
            SnapshotInput.open(source, encryption.keys(), input -> {
                if (input.isEtcd()) {
                    throw new CommandFailure(ExitCode.ERROR, source + " is already a snapshot of etcd");
                }
                input.read(export, console);
            });
            try (SnapshotOutput out = target.write(false)) {
                out.restart();
                EtcdExport.Result result = export.writeTo(out, rootPassword);
                requireFree(target);
                out.complete(null);
                return result;
            }
        }
    }

    private static boolean isSame(SnapshotLocation source, SnapshotLocation target) throws IOException {
        Optional<Path> from = source.path().filter(Files::exists);
        Optional<Path> into = target.path().filter(Files::exists);
        if (from.isEmpty() || into.isEmpty()) {
            return source.equals(target);
        }
        return Files.isSameFile(from.get(), into.get());
    }

    private void requireFree(SnapshotLocation target) throws IOException {
        if (!force) {
            target.requireFree();
        }
    }

    /** The temporary directory of the system is often small, or in memory. */
    private static Path scratchDirectory(SnapshotLocation target) {
        return target.path()
                .filter(path -> Files.isRegularFile(path) || !Files.exists(path))
                .map(path -> path.toAbsolutePath().getParent())
                .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir")));
    }

    private void report(EtcdExport.Result result, Console forResult) {
        output.print(forResult, new EtcdReport(result.summary()).table(), () -> json(result));
        warnings(result).forEach(warning -> console.err().println("warning: " + warning));
    }

    private static ObjectNode json(EtcdExport.Result result) {
        ObjectNode json = EtcdReport.json(result.summary());
        ArrayNode users = json.putArray("lost_passwords");
        result.lostPasswords().forEach(users::add);
        return json.put("lost_quotas", Integer.toString(result.lostQuotas()))
                .put("lost_classes", Integer.toString(result.lostClasses()));
    }

    private static List<String> warnings(EtcdExport.Result result) {
        List<String> warnings = new ArrayList<>();
        if (!result.lostPasswords().isEmpty()) {
            warnings.add("etcd cannot read the password hashes of these users: "
                    + String.join(", ", result.lostPasswords()) + ". Set new passwords with 'etcdctl user passwd'");
        }
        if (result.summary().loginRequired() && result.lostPasswords().contains(AuthState.ROOT)) {
            warnings.add("authentication is enabled, and root can log in to etcd only with a certificate."
                    + " To give root a password, export again with --root-password-file");
        }
        if (result.lostQuotas() > 0) {
            warnings.add("etcd has no prefix quotas; omitted quotas: " + result.lostQuotas());
        }
        if (result.lostClasses() > 0) {
            warnings.add("etcd has no classes of requests; omitted classes: " + result.lostClasses());
        }
        if (result.summary().bytes() > ETCD_QUOTA_BYTES) {
            warnings.add(
                    "the data exceeds etcd's default quota of 2 GiB. Start etcd with a higher --quota-backend-bytes");
        }
        return warnings;
    }
}
