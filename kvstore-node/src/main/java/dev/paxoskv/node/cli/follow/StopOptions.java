package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.tools.follow.Observer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The options that decide when etcd counts as stopped. */
final class StopOptions {
    @Option(
            names = "--assume-stopped",
            description = "Count unreachable members of etcd as stopped. If one of them still serves clients, two"
                    + " clients can own the same lock.")
    private boolean assumesStopped;

    @Option(
            names = "--stopped-member",
            paramLabel = "ID",
            split = ",",
            description = "Count these members of etcd as stopped although another program listens at their ports.")
    private List<String> members = List.of();

    @Option(
            names = "--stopped-for",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "Let copied leases expire only after etcd has stayed stopped for this time (default: 15s).")
    private Duration stoppedFor = Duration.ofSeconds(15);

    Observer.Stop stop() {
        TargetCommand.requireSensible("--stopped-for", stoppedFor);
        try {
            return new Observer.Stop(
                    assumesStopped,
                    members.stream().map(id -> Long.parseUnsignedLong(id, 16)).collect(Collectors.toSet()),
                    stoppedFor);
        } catch (NumberFormatException _) {
            throw new CommandFailure(ExitCode.USAGE, "--stopped-member needs the hexadecimal id of a member of etcd");
        }
    }
}
