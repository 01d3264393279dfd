package dev.paxoskv.node.cli.archive;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.encryption.Age;
import dev.paxoskv.node.tools.backup.encryption.Encryption;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select an archive or a snapshot for reading. */
@SuppressWarnings("unused") // picocli sets the fields
public final class ArchiveInput {
    static final String LOCATION = "A directory, or s3://BUCKET/PREFIX.";
    private static final String CHECK_SNAPSHOT = "To verify and describe a snapshot, run 'paxoskv snapshot status'";
    static final String POINT = "a revision, a time such as 10:42 or 2026-03-01T10:42:00Z, or a distance such as -5m";

    @Parameters(
            index = "0",
            paramLabel = "LOCATION",
            description = LOCATION + " 'archive log' and 'snapshot get' also read a snapshot: a file, s3://BUCKET/KEY,"
                    + " or - for standard input.")
    private @Nullable ArchiveLocation location;

    @Option(
            names = "--from-cluster",
            paramLabel = "ID",
            description = "The cluster whose archive to read, if LOCATION has several.")
    private @Nullable String cluster;

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    /** Returns the means to open an archive or a snapshot. */
    public BackupInput of(Console console) {
        return new BackupInput(
                console, Objects.requireNonNull(location, "picocli sets it"), encryption.keys(), cluster);
    }

    /**
     * Opens the archive, for a command that has no meaning for a snapshot. Errors end the command with a message.
     *
     * @param instead names the command for a snapshot
     */
    <T> T useArchive(Console console, String instead, BackupInput.Use<Archive, T> use) {
        return useArchive(console, instead, false, use);
    }

    /** The same for a check. One that limits the age means the running cluster, also after a restore. */
    <T> T checkArchive(Console console, Duration maxAge, BackupInput.Use<Archive, T> use) {
        return useArchive(console, CHECK_SNAPSHOT, !maxAge.isZero(), use);
    }

    private <T> T useArchive(Console console, String instead, boolean current, BackupInput.Use<Archive, T> use) {
        BackupInput input = of(console);
        input.location().snapshot().ifPresent(file -> {
            throw new CommandFailure(ExitCode.ERROR, file + " is a single file, not an archive. " + instead);
        });
        return input.useArchive(current, use);
    }

    /** Returns the encryption of the newest snapshot; empty if it cannot be read, for example without the permission. */
    Optional<Encryption> encryptionOf(Archive archive) {
        String name = archive.cluster() + "/"
                + archive.catalog().snapshots().getLast().name();
        try (ArchiveStore store =
                        Objects.requireNonNull(location, "picocli sets it").open();
                BufferedInputStream file = new BufferedInputStream(store.read(name))) {
            return Optional.of(Age.peek(file));
        } catch (IOException | LocationException _) {
            return Optional.empty();
        }
    }

    /** Reads the value of an option that is a point in time. */
    static Optional<PointInTime> point(String option, @Nullable String text) {
        try {
            return Optional.ofNullable(text).map(PointInTime::parseLocal);
        } catch (IllegalArgumentException invalid) {
            throw new CommandFailure(ExitCode.USAGE, "invalid " + option + ": " + invalid.getMessage());
        }
    }

    /** Describes a point for people: a revision, or a time with its age. */
    static String describe(PointInTime point, Clock clock) {
        return switch (point) {
            case PointInTime.Revision(long revision) -> "revision " + revision;
            case PointInTime.Time(Instant time) -> Times.withAge(time.toEpochMilli());
            case PointInTime.Ago(Duration distance) -> Times.withAge(clock.millis() - distance.toMillis());
        };
    }

    /** Returns a clock that stands still, so that a distance means the same time throughout a command. */
    static Clock now() {
        return Clock.fixed(Instant.now(), ZoneId.systemDefault());
    }

    /** Returns a time for programs: RFC 3339, in UTC. */
    static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    /** Fails if there is a problem. */
    static void requireIntact(List<String> problems) {
        if (!problems.isEmpty()) {
            throw new CommandFailure(ExitCode.ERROR, "the archive is damaged\n  " + String.join("\n  ", problems));
        }
    }
}
