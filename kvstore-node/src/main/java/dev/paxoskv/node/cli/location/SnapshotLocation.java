package dev.paxoskv.node.cli.location;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.SnapshotOutput;
import dev.paxoskv.node.cli.encryption.KeyRing;
import dev.paxoskv.node.cli.s3.BucketObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The place of a snapshot: a file, or an object in an S3 bucket as {@code s3://BUCKET/KEY}. */
public sealed interface SnapshotLocation permits LocalFile, BucketSnapshot {

    /** For the options and parameters of commands. */
    final class Converter implements ITypeConverter<SnapshotLocation> {
        private static final Pattern OBJECT = Pattern.compile("s3://([^/]+)/(.*[^/])");

        @Override
        public SnapshotLocation convert(String text) {
            if (!text.startsWith("s3:")) {
                return of(Path.of(text));
            }
            Matcher matcher = OBJECT.matcher(text);
            if (!matcher.matches()) {
                throw new TypeConversionException("invalid location \"" + text + "\": expected s3://BUCKET/KEY");
            }
            return new BucketSnapshot(new BucketObject(matcher.group(1), matcher.group(2)));
        }
    }

    static SnapshotLocation of(Path file) {
        return new LocalFile(file);
    }

    /** The path of a local file. Empty for an object. */
    default Optional<Path> path() {
        return Optional.empty();
    }

    /** Whether something is there. */
    boolean exists() throws IOException;

    /**
     * Begins to replace what is there.
     *
     * @param parents create the missing directories of a file
     */
    SnapshotOutput write(boolean parents) throws IOException;

    /** The same, encrypted if there are keys. */
    default SnapshotOutput write(boolean parents, KeyRing keys) throws IOException {
        return keys.isEmpty() ? write(parents) : new EncryptedOutput(write(parents), keys);
    }

    /** Opens the snapshot. Throws {@link java.nio.file.NoSuchFileException} if there is none. */
    InputStream read() throws IOException;

    /** Deletes the snapshot. Does nothing if there is none. */
    void delete() throws IOException;

    /** Deletes the partial data that interrupted commands left. */
    void deleteParts() throws IOException;

    /** Fails if there is a snapshot already. */
    default void requireFree() throws IOException {
        if (exists()) {
            throw new CommandFailure(ExitCode.ERROR, this + " exists; nothing was written. Use --force to replace it");
        }
    }
}
