package dev.paxoskv.node.archive.location;

import dev.paxoskv.node.archive.LocationException;
import dev.paxoskv.node.archive.SnapshotOutput;
import dev.paxoskv.node.archive.encryption.KeyRing;
import dev.paxoskv.node.archive.s3.BucketObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;

/** The place of a snapshot: a file, or an object in an S3 bucket as {@code s3://BUCKET/KEY}. */
public sealed interface SnapshotLocation permits LocalFile, BucketSnapshot {

    static SnapshotLocation of(Path file) {
        return new LocalFile(file);
    }

    static SnapshotLocation of(BucketObject object) {
        return new BucketSnapshot(object);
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
            throw new LocationException(this + " exists; nothing was written. Use --force to replace it");
        }
    }
}
