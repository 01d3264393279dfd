package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.compare.SourceOptions;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.follow.FirstContact;
import dev.paxoskv.node.tools.follow.Observer;
import dev.paxoskv.node.tools.follow.Promotion;
import dev.paxoskv.node.tools.follow.Stage;
import dev.paxoskv.node.tools.follow.StopSignal;
import dev.paxoskv.node.tools.follow.Target;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv follow promote}: the steps of a cut-over after the switch. */
@Command(
        name = "promote",
        description = "Finish a cut-over whose copy is complete, after you have disconnected all clients from etcd.",
        footer = """
                The command makes the checks that 'paxoskv follow cutover' makes after the switch, and lets this \
                cluster accept writes. The cluster remembers etcd's addresses and --client-address, but no \
                credentials, so you need --source only to give certificates or a login.

                Examples:
                  paxoskv follow promote
                """)
final class FollowPromoteCommand extends TargetCommand {
    @ArgGroup(exclusive = false)
    private @Nullable SourceOptions sourceOptions;

    @Mixin
    private EvidenceOptions evidence = new EvidenceOptions();

    FollowPromoteCommand(Console console) {
        super(console);
    }

    @Override
    int run(Target target) {
        Consumer<String> progress = progress();
        Stage stage = target.stage();
        try (Store etcd = connect(sourceOptions);
                Observer observer = new Observer(
                        FirstContact.recorded(etcd, target),
                        target,
                        evidence.settings(console, etcd, target),
                        new StopSignal(),
                        progress)) {
            return printPromoted(target, new Promotion(target, observer, progress).promote(stage));
        }
    }
}
