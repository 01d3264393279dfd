package dev.paxoskv.node.archive.location;

import dev.paxoskv.node.archive.ArchiveStore;
import dev.paxoskv.node.archive.encryption.KeyRing;
import dev.paxoskv.node.archive.s3.Bucket;
import dev.paxoskv.node.archive.s3.BucketStore;
import java.nio.file.Path;

/** The place of archives: a directory, or {@code s3://BUCKET/PREFIX}. */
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

    /** A directory, which is created with the first file. */
    record InDirectory(Path directory) implements ArchiveLocation {
        @Override
        public ArchiveStore open() {
            return new DirectoryStore(directory);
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
    }
}
