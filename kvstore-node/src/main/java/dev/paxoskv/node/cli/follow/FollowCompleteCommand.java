package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.compare.SourceOptions;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.follow.FirstContact;
import dev.paxoskv.node.tools.follow.Observer;
import dev.paxoskv.node.tools.follow.Obstacles;
import dev.paxoskv.node.tools.follow.Promotion;
import dev.paxoskv.node.tools.follow.Stage;
import dev.paxoskv.node.tools.follow.StopSignal;
import dev.paxoskv.node.tools.follow.Target;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv follow complete}: the last step of a cut-over, once etcd has stopped. */
@Command(
        name = "complete",
        description = "Check that etcd has stopped, and let the leases that were copied from it expire.",
        footer = """
                The cluster remembers etcd's addresses, but no credentials, so you need --source only to give \
                certificates or a login. If the cut-over is already complete, the command fails unless it finds \
                that etcd does not serve.

                Examples:
                  paxoskv follow complete
                  paxoskv follow complete --source etcd1:2379 --end-quorum last-etcd.db
                """)
final class FollowCompleteCommand extends TargetCommand {
    @ArgGroup(exclusive = false)
    private @Nullable SourceOptions sourceOptions;

    @Mixin
    private StopOptions stop = new StopOptions();

    @Option(
            names = "--end-quorum",
            paramLabel = "FILE",
            description = "Save a snapshot of the running etcd in this file, and then destroy etcd's quorum: remove"
                    + " all its members but one, and add a voter that cannot start. Only a restore brings that"
                    + " etcd back.")
    private @Nullable Path snapshot;

    FollowCompleteCommand(Console console) {
        super(console);
    }

    @Override
    int run(Target target) {
        Consumer<String> progress = progress();
        Stage stage = target.stage();
        Path file = snapshot;
        // without a survey, the cluster has never held leases, and so has never seen a proof
        boolean isComplete = stage.isLive()
                && !stage.holdsLeases()
                && target.status().getSurvey().getMembersCount() > 0;
        try (Store etcd = connect(sourceOptions);
                Observer observer = new Observer(
                        FirstContact.recorded(etcd, target), target, settings(etcd), new StopSignal(), progress)) {
            if (isComplete && file == null) {
                observer.requireNoLeader();
                return printComplete(stage);
            }
            Promotion promotion = new Promotion(target, observer, progress);
            Stage now = file == null
                    ? promotion.complete(stage)
                    : promotion.complete(stage, () -> observer.endQuorum(file));
            return printComplete(now);
        }
    }

    private Observer.Settings settings(Store etcd) {
        return new Observer.Settings(List.of(), etcd.access(), List.of(), false, false, false, false, stop.stop());
    }

    private int printComplete(Stage stage) {
        Obstacles.afterwards(stage).forEach(warning -> console.err().println("warning: " + warning));
        print("the cut-over is complete. Never start etcd again", stage);
        return ExitCode.OK;
    }
}
