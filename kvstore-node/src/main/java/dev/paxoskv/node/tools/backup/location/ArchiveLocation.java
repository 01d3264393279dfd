package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import dev.paxoskv.node.tools.backup.s3.Bucket;
import dev.paxoskv.node.tools.backup.s3.BucketObject;
import dev.paxoskv.node.tools.backup.s3.BucketStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The place of archives: a directory, or {@code s3://BUCKET/PREFIX}. Users may also name a snapshot instead. */
public sealed interface ArchiveLocation {
    /** Returns the files of this place as they are stored. The caller closes them. */
    ArchiveStore open();

    /** The same, decrypted. */
    default ArchiveStore openToRead(KeyRing keys) {
        return new EncryptedStore(open(), keys, false);
    }

    /** The same for an archiver, which fails before it changes an archive that the keys do not match. */
    default ArchiveStore openToWrite(KeyRing keys) {
        return new EncryptedStore(open(), keys, true);
    }

    /** Returns the single file or object with this name, if there is one and no archive. Failures are left to {@link #open}. */
    Optional<SnapshotLocation> snapshot();

    /** A directory, which is created with the first file. */
    record InDirectory(Path directory) implements ArchiveLocation {
        @Override
        public ArchiveStore open() {
            return new DirectoryStore(directory);
        }

        @Override
        public Optional<SnapshotLocation> snapshot() {
            return Files.exists(directory) && !Files.isDirectory(directory) // may be a pipe
                    ? Optional.of(SnapshotLocation.of(directory))
                    : Optional.empty();
        }

        @Override
        public String toString() {
            return directory.toString();
        }
    }

    /** The standard streams, which can carry only a snapshot. */
    record InStream(SnapshotLocation stream) implements ArchiveLocation {
        @Override
        public ArchiveStore open() {
            throw LocationException.ofSetting(
                    "an archive has many files, so it cannot be -; name a directory or s3://BUCKET/PREFIX");
        }

        @Override
        public Optional<SnapshotLocation> snapshot() {
            return Optional.of(stream);
        }

        @Override
        public String toString() {
            return stream.toString();
        }
    }

    /**
     * A part of a bucket.
     *
     * @param prefix empty, or with a slash at its end
     */
    record InBucket(String bucket, String prefix) implements ArchiveLocation {
        @Override
        public ArchiveStore open() {
            return new BucketStore(Bucket.open(bucket), bucket, prefix);
        }

        @Override
        public Optional<SnapshotLocation> snapshot() {
            try {
                if (prefix.isEmpty() || hasArchive()) {
                    return Optional.empty();
                }
                BucketObject object = new BucketObject(bucket, prefix.substring(0, prefix.length() - 1));
                return object.exists() ? Optional.of(SnapshotLocation.of(object)) : Optional.empty();
            } catch (IOException _) {
                return Optional.empty();
            }
        }

        @Override
        public String toString() {
            return "s3://" + bucket + "/" + prefix.replaceFirst("/$", "");
        }

        /** The reader of a snapshot needs no permission to list objects. */
        private boolean hasArchive() throws IOException {
            try (ArchiveStore store = open()) {
                return !Archive.clusters(store).isEmpty();
            } catch (IOException e) {
                if (Bucket.rejectsCredentials(e.getCause())) {
                    return false;
                }
                throw e;
            }
        }
    }
}
