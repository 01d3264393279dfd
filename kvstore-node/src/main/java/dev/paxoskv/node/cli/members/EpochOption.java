package dev.paxoskv.node.cli.members;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option for the epoch that a change applies to. */
final class EpochOption {
    @Option(
            names = "--expected-epoch",
            paramLabel = "N",
            description = "Make the change only if the membership configuration has this epoch, else exit with code 4"
                    + " (default: the epoch when the command starts).")
    private @Nullable Long epoch;

    @Nullable Long epoch() {
        return epoch;
    }
}
