package dev.paxoskv.node.cli.snapshot;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.HashCheckOption;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.cli.recovery.EtcdReport;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code paxoskv snapshot status FILE}: verifies a whole snapshot and prints what it contains. */
@Command(
        name = "status",
        description = "Verify a snapshot file, and print its cluster, revision and size.",
        footer = """
                The command verifies all checksums, and says whether the snapshot is encrypted. It also accepts a \
                snapshot of etcd.

                FILE can also be a pipe, a gzip file, or a zip archive with one file. For another compression, pass \
                a pipe such as '<(zstd -dc FILE)'. A snapshot of etcd that is not a plain local file is first copied \
                to --work-dir.

                JSON fields: cluster_id, log_index, revision, compact_revision, keys, old_versions, size_bytes, \
                taken, config_epoch, feature_level, sha256, members, format_version. Each of the 'members' has \
                'member_id', 'name' and 'role'.

                Examples:
                  paxoskv snapshot status backup.snapshot
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
public final class SnapshotStatusCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "FILE", description = "The snapshot: a file, s3://BUCKET/KEY, or - for standard input.")
    private @Nullable SnapshotLocation file;

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Mixin
    private HashCheckOption hashCheck = new HashCheckOption();

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    @Mixin
    private Output output = new Output();

    SnapshotStatusCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        SnapshotLocation source = Objects.requireNonNull(file, "picocli sets it");
        SnapshotInput.open(source, encryption.keys(), this::print);
        return ExitCode.OK;
    }

    private void print(SnapshotInput input) throws IOException {
        if (input.isEtcd()) {
            try (EtcdSnapshot etcd = input.etcd(work, hashCheck, console)) {
                new EtcdReport(etcd.check()).print(console, output);
            }
        } else {
            new SnapshotReport(input.read(SnapshotSink.NONE, console), input.encryption()).print(console, output);
        }
    }
}
