package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.tools.backup.archive.GzipOutput;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.backup.encryption.Age;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import dev.paxoskv.node.tools.backup.s3.BucketObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;

/** The place of a snapshot or of other data: a path, the standard streams, or an object in an S3 bucket. */
public sealed interface SnapshotLocation permits LocalFile, StandardStreams, BucketSnapshot {

    static SnapshotLocation of(Path file) {
        return new LocalFile(file);
    }

    static SnapshotLocation of(BucketObject object) {
        return new BucketSnapshot(object);
    }

    static SnapshotLocation of(InputStream standardInput, PrintStream standardOutput) {
        return new StandardStreams(standardInput, standardOutput);
    }

    /** The path of a local file. Empty for an object and for the standard streams. */
    default Optional<Path> path() {
        return Optional.empty();
    }

    /** Whether something is there. */
    boolean exists() throws IOException;

    /** Whether this is a pipe or a device, which stores nothing that could be replaced, read again or deleted. */
    default boolean isStream() throws IOException {
        return false;
    }

    /** Whether written data goes to standard output, also under a name such as {@code /dev/stdout}. */
    default boolean isStandardOutput() {
        return false;
    }

    /**
     * Begins to replace what is there, or to write to a stream.
     *
     * @param parents create the missing directories of a file
     */
    SnapshotOutput write(boolean parents) throws IOException;

    /** The same, first compressed, and then encrypted if there are keys. */
    default SnapshotOutput write(boolean parents, boolean compresses, KeyRing keys) throws IOException {
        SnapshotOutput stored = write(parents);
        SnapshotOutput encrypted = keys.isEmpty() ? stored : new EncodedOutput(stored, out -> Age.encrypt(keys, out));
        return compresses ? new EncodedOutput(encrypted, GzipOutput::new) : encrypted;
    }

    /** Writes a little data. A file changes in place, because it may be a mount point, like a pod's termination message. */
    default void overwrite(byte[] content) throws IOException {
        try (SnapshotOutput out = write(false)) {
            out.write(content);
            out.complete(null);
        }
    }

    /** Opens the snapshot. Throws {@link java.nio.file.NoSuchFileException} if there is none. */
    InputStream read() throws IOException;

    /** Deletes the snapshot. Does nothing if there is none. */
    void delete() throws IOException;

    /** Deletes the partial data that interrupted commands left. */
    void deleteParts() throws IOException;

    /** Fails if there is a snapshot already. */
    default void requireFree() throws IOException {
        if (!isStream() && exists()) {
            throw new LocationException(this + " exists; nothing was written. Use --force to replace it");
        }
    }
}
