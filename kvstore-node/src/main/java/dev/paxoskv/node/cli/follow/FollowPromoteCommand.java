package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.follow.Cutover;
import dev.paxoskv.node.follow.Target;
import picocli.CommandLine.Command;

/** {@code paxoskv follow promote}: the last step of a cut-over. It works without etcd, which the switch may have stopped. */
@Command(
        name = "promote",
        description = "Finish a cut-over whose copy is complete, after you have disconnected all clients from etcd.",
        footer = {
            "",
            "The command does not contact etcd. Never run it after somebody has disarmed etcd's alarm by hand.",
            "While etcd runs, 'paxoskv follow cutover --switch true' does the same, and checks the alarm first.",
            "",
            "Example:",
            "  paxoskv follow promote"
        })
final class FollowPromoteCommand extends TargetCommand {
    FollowPromoteCommand(Console console) {
        super(console);
    }

    @Override
    int run(Target target) {
        return printLive(Cutover.promote(target));
    }
}
