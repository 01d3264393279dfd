package dev.paxoskv.node.cli.follow;

import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.cli.compare.SourceOptions;
import dev.paxoskv.node.cli.recovery.RestoreOptions;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.etcd.StoreMember;
import dev.paxoskv.node.tools.follow.V2Api;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv follow restore}: {@code snapshot restore --follow} for places without etcd's tools. */
@Command(
        name = "restore",
        description =
                "Download a snapshot of etcd, and restore it as a new cluster of one node that follows that" + " etcd.",
        footer = """
                The command does the same as 'paxoskv snapshot restore --follow', but downloads the snapshot itself.

                Examples:
                  paxoskv follow restore --source etcd1:2379 --data-dir data \\
                      --name n1 --peer node-1:3000 --http node-1:4000 --grpc node-1:5000
                """)
final class FollowRestoreCommand implements Callable<Integer> {
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(30);
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Console console;

    @Mixin
    private SourceOptions source = new SourceOptions();

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Mixin
    private RestoreOptions restore = new RestoreOptions();

    FollowRestoreCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        restore.run(console, this::pass);
        return ExitCode.OK;
    }

    private void pass(RestoreOptions.Reader reader) {
        try (Store etcd = source.connect(console, LONGEST_SILENCE);
                EtcdSnapshot snapshot = downloadPatiently(etcd)) {
            if (etcd.access().user() != null && !snapshot.users().isEnabled()) {
                throw new CommandFailure(
                        ExitCode.CONFLICT,
                        "etcd requires no login, so its copy would not either. Enable etcd's authentication, or give no password");
            }
            V2Api.at(etcd.members(), PATIENCE).warning().ifPresent(console.err()::println);
            reader.follow(snapshot);
        } catch (IOException | SnapshotException e) {
            throw new CommandFailure(ExitCode.ERROR, "cannot use the snapshot of etcd: " + e.getMessage());
        }
    }

    /** A network policy may admit a new pod only after a moment. */
    private EtcdSnapshot downloadPatiently(Store etcd) {
        return RetryPolicy.fixed(RETRY)
                .withTimeLimit(PATIENCE)
                .call(() -> etcd.atAnyMember(this::download), StoreFailure.class, StoreFailure::isTransient);
    }

    private EtcdSnapshot download(StoreMember member) {
        try (BufferedInputStream in = new BufferedInputStream(member.downloadSnapshot())) {
            return EtcdSnapshot.copyOf(in, work.path());
        } catch (UncheckedIOException e) {
            throw LocationException.ofWorkDirectory(work.path(), Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, "cannot download the snapshot of etcd: " + Causes.of(e));
        }
    }
}
