package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.compare.SourceOptions;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.follow.Comparisons;
import dev.paxoskv.node.tools.follow.Cutover;
import dev.paxoskv.node.tools.follow.FirstContact;
import dev.paxoskv.node.tools.follow.Obstacles;
import dev.paxoskv.node.tools.follow.Source;
import dev.paxoskv.node.tools.follow.Stage;
import dev.paxoskv.node.tools.follow.Target;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv follow abort}: gives the writes back to etcd, unless the cluster is live. */
@Command(
        name = "abort",
        description = "End an unfinished cut-over: this cluster follows again, and etcd accepts writes.",
        footer = """
                If etcd has lost its fence, the command also compares the stores. It then exits with 4 if etcd \
                lacks writes that this cluster has, although the attempt is aborted.

                Examples:
                  paxoskv follow abort --source etcd1:2379
                """)
final class FollowAbortCommand extends TargetCommand {
    @Mixin
    private SourceOptions sourceOptions = new SourceOptions();

    FollowAbortCommand(Console console) {
        super(console);
    }

    @Override
    int run(Target target) {
        try (Store etcd = sourceOptions.connect(console, endpoints.timeout())) {
            Source source = FirstContact.with(etcd, target);
            Stage before = target.stage();
            // the fence comes after all writes in etcd's log, so an etcd that has it has lost none
            boolean hasLostFence = !before.isLive()
                    && !before.isFollowing()
                    && !source.fences().contains(before.attempt());
            Stage found = new Cutover(target, source, console.err()::println).abort();
            print(
                    (found.isFollowing() ? "no cut-over was in progress" : "aborted attempt " + found.attempt())
                            + "; the cluster follows, and has removed its fences from etcd",
                    found.aborted());
            if (found.isCopied()) {
                console.err()
                        .println("warning: --switch may have run. Make sure that all clients use etcd:"
                                + " undo the switch, and restart those that have discovered this cluster's members");
            }
            source.alarms()
                    .forEach(alarm -> console.err().println("warning: etcd still has " + Obstacles.describe(alarm)));
            if (hasLostFence) {
                Comparisons.requireAllInEtcd(source, target, console.err()::println);
            }
            return ExitCode.OK;
        }
    }
}
