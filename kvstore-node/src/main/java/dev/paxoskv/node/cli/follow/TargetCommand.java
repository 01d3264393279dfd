package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.compare.Stores;
import dev.paxoskv.node.etcdclient.Store;
import dev.paxoskv.node.follow.Stage;
import dev.paxoskv.node.follow.Target;
import java.time.Duration;

/** A command that is connected to the following cluster. */
abstract class TargetCommand extends ClientCommand {
    TargetCommand(Console console) {
        super(console);
    }

    /** Returns the exit code. */
    abstract int run(Target target) throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        try (Store cluster = Stores.of(endpoints)) {
            return run(new Target(cluster));
        }
    }

    final int printLive(Stage live) {
        console.out()
                .println("the cluster is live, and continues after revision " + live.finalRevision()
                        + " of etcd. Stop etcd, and never disarm its alarm");
        return ExitCode.OK;
    }

    static void requireSensible(String option, Duration value) {
        if (value.toMillis() < 1 || value.compareTo(Duration.ofDays(1)) > 0) {
            throw new CommandFailure(
                    ExitCode.USAGE, option + " must be from 1ms to 1d; a number without a unit counts seconds");
        }
    }
}
