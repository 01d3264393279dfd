package dev.paxoskv.node.cli.archive;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.FormatOption;
import dev.paxoskv.node.cli.common.StopRequest;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.data.snapshot.SnapshotFormat;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.tools.backup.ArchiverEndpoint;
import dev.paxoskv.node.tools.backup.ArchiverTasks;
import dev.paxoskv.node.tools.backup.RestSource;
import dev.paxoskv.node.tools.backup.archive.ArchiveException;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.Archiver;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.encryption.Encryption;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import dev.paxoskv.node.tools.rest.OperationFailure;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv archive run LOCATION}: archives a cluster until it is stopped. */
@Command(
        name = "run",
        description = "Write snapshots and every write of the cluster to a directory or an S3 bucket, until stopped.",
        footer = """
                The command needs the role 'root'. It follows membership changes, retries after failures, and \
                continues where an earlier run ended. Two archivers may use the same location. The command exits \
                with 0 after Ctrl-C or SIGTERM.

                For S3, set the variables of the AWS tools, as for 'paxoskv snapshot save'.

                Examples:
                  paxoskv archive run archive
                  paxoskv archive run s3://backups/archive --retention 30d --metrics-addr :9090
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
final class ArchiveRunCommand implements Callable<Integer> {
    private static final Duration SHORTEST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(36_500);
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** An archive counts as behind after a minute. */
    private static final Duration LONGEST_SYNC = Duration.ofSeconds(30);

    private final Console console;

    @Parameters(paramLabel = "LOCATION", description = ArchiveInput.LOCATION)
    private @Nullable ArchiveLocation location;

    @Option(
            names = "--retention",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "How long a point in time stays restorable (default: 7d).")
    private Duration retention = Duration.ofDays(7);

    @Option(
            names = "--snapshot-interval",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "The time between snapshots. A shorter one makes restores faster (default: 6h).")
    private Duration snapshotInterval = Duration.ofHours(6);

    @Option(
            names = "--sync-interval",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description =
                    "The time between uploads of new writes, from 1s to 30s. A longer one costs fewer requests, but a"
                            + " disaster loses more (default: 1s).")
    private Duration syncInterval = SECOND;

    @Option(names = "--no-compress", description = "Do not compress new files with gzip. Release 0.5 needs this.")
    private boolean uncompressed;

    @Mixin
    private FormatOption format = new FormatOption();

    @Option(
            names = "--metrics-addr",
            paramLabel = "HOST:PORT",
            description = "Serve /metrics, /status, /healthz and /readyz at this address, over plain HTTP (default:"
                    + " not served).")
    private @Nullable String metricsAddress;

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    @Mixin
    private EndpointOptions endpoints = new EndpointOptions();

    ArchiveRunCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        Archiver.Options options = new Archiver.Options(
                checked("--retention", retention),
                checked("--snapshot-interval", snapshotInterval),
                location instanceof ArchiveLocation.InBucket,
                !uncompressed);
        SnapshotFormat newest = format.format();
        if (syncInterval.compareTo(SECOND) < 0 || syncInterval.compareTo(LONGEST_SYNC) > 0) {
            throw new CommandFailure(ExitCode.USAGE, "--sync-interval must be from 1s to 30s");
        }
        Optional<Address> address = metricsAddress();
        // an archiver can end at any moment, because the next one continues after the last complete file
        try (StopRequest _ = StopRequest.handle(() -> System.exit(ExitCode.OK));
                ArchiveStore store =
                        Objects.requireNonNull(location, "picocli sets it").openToWrite(encryption.keysToWrite());
                RestSource source = new RestSource(endpoints, newest, System::nanoTime);
                ArchiverTasks tasks = new ArchiverTasks(console.err())) {
            console.err()
                    .println("new files of the archive are "
                            + Encryption.by(encryption.keys()).text());
            Archiver archiver = new Archiver(store, source, options, Clock.systemUTC(), tasks);
            try (var _ = address.isPresent() ? new ArchiverEndpoint(address.get(), archiver, tasks) : null) {
                tasks.start(archiver, source, syncInterval);
                tasks.await();
            } catch (ArchiveException | LocationException | OperationFailure fatal) {
                tasks.stop();
                source.reportExit(String.valueOf(fatal.getMessage()));
                throw fatal;
            }
            return ExitCode.OK;
        } catch (ArchiveException rejected) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(rejected.getMessage()));
        }
    }

    private static Duration checked(String option, Duration value) {
        if (value.compareTo(SHORTEST) < 0 || value.compareTo(LONGEST) > 0) {
            throw new CommandFailure(
                    ExitCode.USAGE, option + " must be from 1m to 36500d; a number without a unit counts seconds");
        }
        return value;
    }

    private Optional<Address> metricsAddress() {
        try {
            return Optional.ofNullable(metricsAddress).map(text -> Address.parse(text, "--metrics-addr"));
        } catch (ConfigException invalid) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(invalid.getMessage()));
        }
    }
}
