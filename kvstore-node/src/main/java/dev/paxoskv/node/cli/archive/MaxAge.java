package dev.paxoskv.node.cli.archive;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.tools.backup.archive.Archive;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --max-age}, with which a scheduled check notices an archive that has stopped. */
final class MaxAge {
    @Option(
            names = "--max-age",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "Exit with 1 if the newest restorable time is older than this, such as 5m; 0s for no"
                    + " limit (default: 1h for 'verify', and no limit for 'status'). With a limit, the command chooses"
                    + " the archive of a restored cluster, if all others in LOCATION ended before it began.")
    private @Nullable Duration given;

    /** Returns the limit; zero for none. */
    Duration or(Duration byDefault) {
        return Objects.requireNonNullElse(given, byDefault);
    }

    /** Measures the age at the time of the listing, because a replay can take longer than the limit. */
    void check(Archive archive, long listedMillis, Duration byDefault) {
        Duration limit = or(byDefault);
        Duration age = Duration.ofMillis(listedMillis - archive.catalog().endMillis());
        // An end in the future comes from a wrong clock, and would hide a stop until then.
        if (!limit.isZero() && age.abs().compareTo(limit) > 0) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    archive.end() + ", but --max-age is " + Times.span(limit)
                            + "; check the archiver. If it is meant to have stopped, give --max-age 0s");
        }
    }
}
