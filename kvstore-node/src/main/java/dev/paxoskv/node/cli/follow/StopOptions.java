package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.usage.Quantities;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options that decide when etcd counts as stopped. */
final class StopOptions {
    @Option(
            names = "--assume-stopped",
            description =
                    "Count members of etcd as stopped if they do not answer. If one still serves clients, two of them can own a lock.")
    boolean assumesStopped;

    @Option(
            names = "--stopped-for",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "Let copied leases expire only after etcd has stayed stopped for this time (default: 15s).")
    private Duration stoppedFor = Duration.ofSeconds(15);

    Duration stoppedFor() {
        TargetCommand.requireSensible("--stopped-for", stoppedFor);
        return stoppedFor;
    }
}
