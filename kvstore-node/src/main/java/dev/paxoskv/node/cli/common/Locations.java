package dev.paxoskv.node.cli.common;

import dev.paxoskv.node.archive.location.ArchiveLocation;
import dev.paxoskv.node.archive.location.SnapshotLocation;
import dev.paxoskv.node.archive.s3.BucketObject;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the options and parameters that name the place of an archive or a snapshot. */
public final class Locations {
    private Locations() {}

    /** A directory, or {@code s3://BUCKET/PREFIX}. */
    public static final class OfArchive implements ITypeConverter<ArchiveLocation> {
        private static final Pattern IN_BUCKET = Pattern.compile("s3://([^/]+)(?:/+(.*?)/*)?");
        private static final Pattern URL = Pattern.compile("s3:.*|\\w+://.*");

        @Override
        public ArchiveLocation convert(String text) {
            Matcher matcher = IN_BUCKET.matcher(text);
            if (matcher.matches()) {
                String prefix = Objects.requireNonNullElse(matcher.group(2), "");
                return new ArchiveLocation.InBucket(matcher.group(1), prefix.isEmpty() ? "" : prefix + "/");
            }
            if (text.isBlank() || URL.matcher(text).matches()) {
                throw new TypeConversionException(
                        "invalid location \"" + text + "\": expected a directory or s3://BUCKET/PREFIX");
            }
            return new ArchiveLocation.InDirectory(Path.of(text));
        }
    }

    /** A file, or {@code s3://BUCKET/KEY}. */
    public static final class OfSnapshot implements ITypeConverter<SnapshotLocation> {
        private static final Pattern OBJECT = Pattern.compile("s3://([^/]+)/(.*[^/])");

        @Override
        public SnapshotLocation convert(String text) {
            if (!text.startsWith("s3:")) {
                return SnapshotLocation.of(Path.of(text));
            }
            Matcher matcher = OBJECT.matcher(text);
            if (!matcher.matches()) {
                throw new TypeConversionException("invalid location \"" + text + "\": expected s3://BUCKET/KEY");
            }
            return SnapshotLocation.of(new BucketObject(matcher.group(1), matcher.group(2)));
        }
    }
}
