package dev.paxoskv.node.cli.snapshot;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.StoreCalls;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.FormatOption;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.OutputFile;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.tools.backup.SnapshotDownload;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.backup.archive.Unpacked;
import dev.paxoskv.node.tools.backup.encryption.Age;
import dev.paxoskv.node.tools.backup.encryption.Encryption;
import dev.paxoskv.node.tools.backup.encryption.KeyMismatchException;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code paxoskv snapshot save FILE}: saves a consistent snapshot of the running cluster to a file or an S3 bucket. The data is
 * verified while it arrives. Readers see the snapshot when it is complete and durable.
 */
@Command(
        name = "save",
        description =
                "Save a snapshot of the whole store to a file, a pipe or an S3 bucket while the cluster is serving.",
        footer = """
                The snapshot contains every write that was acknowledged before the command started. The command \
                writes to 'FILE.part', and renames that file when the snapshot is complete, verified and durable. \
                Its output and JSON fields are those of 'paxoskv snapshot status'.

                A pipe gets the data while it arrives, so use it only if the command exits with 0. If FILE is -, \
                the result goes to standard error.

                Here, --timeout is the longest time in which no data may arrive. The command exits with 5 if no \
                endpoint provided a complete snapshot.

                For S3, set the variables of the AWS tools: AWS_REGION, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. \
                For another service than Amazon's, also set AWS_ENDPOINT_URL_S3. Workload identities are supported.

                Examples:
                  paxoskv snapshot save backup.snapshot --verify
                  paxoskv snapshot save s3://backups/monday --verify
                  paxoskv snapshot save - | ssh vault 'cat > backup.snapshot'
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
public final class SnapshotSaveCommand extends ClientCommand {
    @Parameters(paramLabel = "FILE", description = "The file, s3://BUCKET/KEY, or - for standard output.")
    private OutputFile.@Nullable OrObject file;

    @Option(names = "--force", description = "Replace FILE if it exists.")
    private boolean force;

    @Option(names = "--parents", description = "Create missing parent directories of FILE.")
    private boolean parents;

    @Option(names = "--verify", description = "Read the written snapshot again and verify it.")
    private boolean verify;

    @Option(names = "--no-compress", description = "Do not compress the snapshot with gzip.")
    private boolean uncompressed;

    @Option(
            names = "--rescue",
            description =
                    "Accept the last state of a node whose files are missing. It can lack writes of other members.")
    private boolean rescue;

    @Option(
            names = "--result-file",
            paramLabel = "FILE",
            description =
                    "Also write the JSON result to this file, such as the termination message file of a Kubernetes container.")
    private @Nullable OutputFile resultFile;

    @Mixin
    private FormatOption format = new FormatOption();

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    @Mixin
    private Output output = new Output();

    public SnapshotSaveCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        OutputFile target = Objects.requireNonNull(file, "picocli sets it");
        target.requireBinary();
        SnapshotReport report;
        try {
            if (verify && target.location().isStream()) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "--verify cannot read " + target
                                + " again; check the stored copy with 'paxoskv snapshot status'");
            }
            requireFree(target.location());
            report = new SnapshotReport(save(target.location()), Encryption.by(encryption.keys()));
        } catch (IOException e) {
            throw target.failure(e);
        }
        report.print(target.forResult(), output);
        leaveResult(report);
        return ExitCode.OK;
    }

    private SnapshotFile.Verified save(SnapshotLocation target) throws IOException {
        Call call = StoreCalls.snapshot(format.format().number(), rescue);
        try (SnapshotOutput out = target.write(parents, !uncompressed, encryption.keysToWrite())) {
            Supplier<SnapshotSink> progress = () -> new SnapshotProgress(console, SnapshotSink.NONE);
            SnapshotFile.Verified saved =
                    new SnapshotDownload(endpoints, out, console.err()::println, progress, call).run();
            requireFree(target);
            out.complete(verify ? written -> requireSame(target, written, saved) : null);
            return saved;
        }
    }

    /** The snapshot arrived intact. This finds damage on the way to the disk or bucket. */
    private void requireSame(SnapshotLocation target, InputStream written, SnapshotFile.Verified saved)
            throws IOException {
        try {
            InputStream plain = Age.decrypt(encryption.keys(), written, SnapshotException::new);
            SnapshotFile.Verified read = SnapshotFile.read(Unpacked.of(plain), SnapshotSink.NONE);
            if (read.sha256().equals(saved.sha256())) {
                return;
            }
        } catch (SnapshotException | KeyMismatchException _) {
            // reported below: the bytes read differ from the bytes written
        }
        throw new LocationException(
                target + " differs from the data that was written, and was deleted; check the storage");
    }

    private void leaveResult(SnapshotReport report) {
        if (resultFile == null) {
            return;
        }
        try {
            resultFile.writeResult(report.json());
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "the snapshot is saved, but the result cannot be written to " + resultFile + ": " + Causes.of(e));
        }
    }

    private void requireFree(SnapshotLocation target) throws IOException {
        if (!force) {
            target.requireFree();
        }
    }
}
