package dev.paxoskv.node.cli.archive;

import dev.paxoskv.node.archive.Archive;
import dev.paxoskv.node.archive.ArchiveException;
import dev.paxoskv.node.archive.ArchiveStore;
import dev.paxoskv.node.archive.LocationException;
import dev.paxoskv.node.archive.encryption.Age;
import dev.paxoskv.node.archive.encryption.Encryption;
import dev.paxoskv.node.archive.encryption.KeyRing;
import dev.paxoskv.node.archive.location.ArchiveLocation;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Locations;
import dev.paxoskv.node.cli.offline.RestoreOptions;
import dev.paxoskv.node.input.Causes;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.input.Times;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select an archive for reading. */
@SuppressWarnings("unused") // picocli sets the fields
public final class ArchiveInput {
    static final String LOCATION = "A directory, or s3://BUCKET/PREFIX.";
    static final String POINT = "a revision, a time such as 10:42 or 2026-03-01T10:42:00Z, or a distance such as -5m";

    @Parameters(paramLabel = "LOCATION", converter = Locations.OfArchive.class, description = LOCATION)
    private @Nullable ArchiveLocation location;

    @Option(
            names = "--from-cluster",
            paramLabel = "ID",
            description = "The cluster whose archive to read, if LOCATION has several.")
    private @Nullable String cluster;

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    /** The work of a command. */
    public interface Use {
        /** The archive can be read until this returns. */
        void of(Archive archive) throws IOException;
    }

    /** Opens the archive. Errors end the command with a message. */
    void use(Console console, Use use) {
        Optional<ClusterId> wanted =
                Optional.ofNullable(cluster).map(id -> RestoreOptions.clusterId("--from-cluster", id));
        use(console, Objects.requireNonNull(location, "picocli sets it"), encryption.keys(), wanted, use);
    }

    /** The same for a command with other options. */
    public static void use(
            Console console, ArchiveLocation location, KeyRing keys, Optional<ClusterId> wanted, Use use) {
        try (ArchiveStore store = location.openToRead(keys)) {
            try {
                use.of(Archive.open(store, wanted, warning -> console.err().println("warning: " + warning)));
            } catch (IOException e) {
                throw new CommandFailure(ExitCode.ERROR, "cannot read " + store + ": " + Causes.of(e));
            }
        } catch (ArchiveException | StorageException rejected) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(rejected.getMessage()));
        }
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
            return Optional.ofNullable(text)
                    .map(given -> PointInTime.parse(given, Clock.system(ZoneId.systemDefault())));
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

    /** Says where an archive ends, so that nobody takes a stale one for complete. */
    public static String end(Archive archive) {
        return "the archive ends at " + Times.withAge(archive.catalog().endMillis());
    }

    /** Returns a clock that stands still, so that a distance means the same time throughout a command. */
    static Clock now() {
        return Clock.fixed(Instant.now(), ZoneId.systemDefault());
    }

    /** Returns a time for programs: RFC 3339, in UTC. */
    static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
