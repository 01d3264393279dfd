package dev.paxoskv.node.cli.snapshot;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.HashCheckOption;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.cli.recovery.RestoreOptions;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv snapshot restore FILE}: restores a snapshot as the first member of a new cluster. */
@Command(
        name = "restore",
        description = "Restore a snapshot into an empty data directory, as a new cluster of one node.",
        footer = """
                The new cluster has a new id, so nodes of the old cluster cannot join it. Start a node with the \
                directory, and then add members with 'paxoskv member add'. The command reads the same kinds of \
                snapshot files as 'paxoskv snapshot status'.

                If the command is interrupted, run it again. With --cluster-id, this is safe even after it has \
                completed: it then changes nothing, exits with 0, and reports 'done_before' as true.

                Before the command replaces a cluster (--replaces), it asks the members of that cluster, and exits \
                with 4 if one of them runs, or cannot be asked. If the members use TLS, give the files of a node in \
                --tls-cert, --tls-key and --tls-ca. If their machines are gone, add --assume-stopped.

                JSON fields: cluster_id, member_id, config_epoch, done_before. If 'done_before' is false, there are \
                also 'log_index', 'revision', 'keys' and 'from_cluster_id'.

                Examples:
                  paxoskv snapshot restore backup.snapshot --data-dir data \\
                      --name n1 --peer node-1:3000 --http node-1:4000 --grpc node-1:5000
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
public final class SnapshotRestoreCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "FILE", description = "The snapshot: a file, s3://BUCKET/KEY, or - for standard input.")
    private @Nullable SnapshotLocation file;

    @Option(
            names = "--follow",
            description = "Restore a snapshot of a running etcd as a cluster that follows that etcd, and rejects"
                    + " writes until 'paxoskv follow cutover'. It cannot be combined with --bump-revision.")
    private boolean follow;

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Mixin
    private HashCheckOption hashCheck = new HashCheckOption();

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    @Mixin
    private RestoreOptions restore = new RestoreOptions();

    SnapshotRestoreCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        SnapshotLocation source = Objects.requireNonNull(file, "picocli sets it");
        KeyRing keys = encryption.keys();
        restore.run(console, reader -> SnapshotInput.open(source, keys, input -> pass(input, reader)));
        return ExitCode.OK;
    }

    private void pass(SnapshotInput input, RestoreOptions.Reader reader) throws IOException {
        if (input.isEtcd()) {
            try (EtcdSnapshot etcd = input.etcd(work, hashCheck, console)) {
                if (follow) {
                    reader.follow(etcd);
                } else {
                    reader.readEtcd(etcd);
                }
            }
            return;
        }
        if (follow) {
            throw new CommandFailure(ExitCode.USAGE, "--follow needs a snapshot of etcd, from 'etcdctl snapshot save'");
        }
        reader.read(sink -> {
            SnapshotHeader header = input.read(sink, console).header();
            console.err()
                    .println("the snapshot has revision " + header.revision() + ", and was taken at "
                            + Times.withAge(header.takenMillis()));
        });
    }
}
