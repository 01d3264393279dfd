package dev.paxoskv.node.cli.follow;

import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.cli.compare.SourceOptions;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.platform.scope.RepeatedTasks;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.follow.FirstContact;
import dev.paxoskv.node.tools.follow.Follower;
import dev.paxoskv.node.tools.follow.Obstacles;
import dev.paxoskv.node.tools.follow.RevisionCopy;
import dev.paxoskv.node.tools.follow.Source;
import dev.paxoskv.node.tools.follow.Stage;
import dev.paxoskv.node.tools.follow.Target;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code paxoskv follow run}: copies etcd until the cluster is live. A signal is no success, because a Job of Kubernetes would
 * then count the copy as complete, and start no other follower.
 */
@Command(
        name = "run",
        description =
                "Copy the revisions, leases and users of etcd, and compare the stores regularly, until the cut-over.",
        footer = """
                The command only reads from etcd. It retries after failures, and continues where an earlier run \
                ended. Two instances may run at the same time.

                Examples:
                  paxoskv follow run --source https://etcd1:2379 --source-cacert ca.pem --source-user root
                """)
final class FollowRunCommand extends TargetCommand {
    @Mixin
    private SourceOptions sourceOptions = new SourceOptions();

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Option(
            names = "--compare-interval",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "The time between two comparisons of all keys (default: 10m).")
    private Duration compareInterval = Duration.ofMinutes(10);

    @Option(
            names = "--require-snapshots",
            description = "Exit if a long backlog cannot be read from a snapshot of etcd. Otherwise the command reads"
                    + " it with a watch, which delays etcd's writes.")
    private boolean requiresSnapshots;

    FollowRunCommand(Console console) {
        super(console);
    }

    @Override
    int run(Target target) {
        requireSensible("--compare-interval", compareInterval);
        try (Store etcd = sourceOptions.connect(console, endpoints.timeout())) {
            Source source = FirstContact.await(etcd, target, endpoints.timeout());
            try (RestClient client = endpoints.connect();
                    RepeatedTasks tasks = new RepeatedTasks(console.err());
                    RevisionCopy revisions =
                            new RevisionCopy(source, target, endpoints.timeout(), work.path(), tasks::info)) {
                if (requiresSnapshots) {
                    revisions.requireSnapshots();
                }
                tasks.info("following the etcd cluster " + Long.toHexString(source.clusterId()));
                new Follower(new Obstacles(source, target, client), tasks, compareInterval).run(revisions);
            }
        }
        Stage stage = target.stage();
        return stage.isLive() ? printLive(stage) : ExitCode.OK;
    }
}
