package dev.paxoskv.node.cli.location;

import dev.paxoskv.node.archive.ArchiveStore;
import dev.paxoskv.node.cli.encryption.KeyRing;
import dev.paxoskv.node.cli.s3.Bucket;
import dev.paxoskv.node.cli.s3.BucketStore;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The place of archives: a directory, or {@code s3://BUCKET/PREFIX}. */
public sealed interface ArchiveLocation {
    /** For the options and parameters of commands. */
    final class Converter implements ITypeConverter<ArchiveLocation> {
        private static final Pattern IN_BUCKET = Pattern.compile("s3://([^/]+)(?:/+(.*?)/*)?");
        private static final Pattern URL = Pattern.compile("s3:.*|\\w+://.*");

        @Override
        public ArchiveLocation convert(String text) {
            Matcher matcher = IN_BUCKET.matcher(text);
            if (matcher.matches()) {
                String prefix = Objects.requireNonNullElse(matcher.group(2), "");
                return new InBucket(matcher.group(1), prefix.isEmpty() ? "" : prefix + "/");
            }
            if (text.isBlank() || URL.matcher(text).matches()) {
                throw new TypeConversionException(
                        "invalid location \"" + text + "\": expected a directory or s3://BUCKET/PREFIX");
            }
            return new InDirectory(Path.of(text));
        }
    }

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
