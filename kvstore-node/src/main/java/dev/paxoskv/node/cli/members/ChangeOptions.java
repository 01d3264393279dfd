package dev.paxoskv.node.cli.members;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.tools.members.ClusterChanges;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of commands that change the cluster. */
final class ChangeOptions {
    private static final int MAX_WAIT_SECONDS = 86_400;

    @Option(
            names = "--no-wait",
            description = "Do not wait for a previous change, or for this change to complete. 'member switchover'"
                    + " rejects this option.")
    private boolean noWait;

    @Option(
            names = "--wait-timeout",
            paramLabel = "DURATION",
            converter = Quantities.Seconds.class,
            defaultValue = "5m",
            description = "The time limit for the whole command. After it, the command exits with 5, or with the code"
                    + " of the last rejection (default: ${DEFAULT-VALUE}).")
    private long waitSeconds;

    @Mixin
    private Output output = new Output();

    boolean waits() {
        return !noWait;
    }

    Output output() {
        return output;
    }

    ClusterChanges connect(EndpointOptions endpoints, Console console) {
        return new ClusterChanges(endpoints.connect(), patience(), console.err()::println);
    }

    private Duration patience() {
        if (waitSeconds < 1 || waitSeconds > MAX_WAIT_SECONDS) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--wait-timeout must be from 1 to " + MAX_WAIT_SECONDS + " seconds, got " + waitSeconds);
        }
        return noWait ? Duration.ZERO : Duration.ofSeconds(waitSeconds);
    }
}
