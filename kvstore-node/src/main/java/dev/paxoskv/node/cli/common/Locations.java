package dev.paxoskv.node.cli.common;

import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import dev.paxoskv.node.tools.backup.s3.BucketObject;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads the arguments that name files, directories and buckets. The type of an argument says what it can be. No type takes
 * {@code -} or a URL for the name of a local file.
 */
public final class Locations {
    /** Standard input or standard output. */
    public static final String STANDARD = "-";

    private static final Pattern URL = Pattern.compile("(?is)s3:.*|[a-z][\\w+.-]*://.*");
    private static final Pattern IN_BUCKET = Pattern.compile("s3://([^/]+)(?:/+(.*?)/*)?");
    private static final Pattern OBJECT = Pattern.compile("s3://([^/]+)/(.*[^/])");

    private Locations() {}

    /** Call it after adding commands. */
    public static void register(CommandLine top, Console console) {
        top.registerConverter(Path.class, Locations::path)
                .registerConverter(TextInput.class, text -> new TextInput(console, text))
                .registerConverter(SnapshotLocation.class, text -> snapshot(console, text))
                .registerConverter(ArchiveLocation.class, text -> archive(console, text))
                .registerConverter(OutputFile.class, text -> new OutputFile(console, file(console, noDirectory(text))))
                .registerConverter(
                        OutputFile.OrDirectory.class,
                        text -> new OutputFile.OrDirectory(console, file(console, text), text.endsWith("/")))
                .registerConverter(
                        OutputFile.OrObject.class,
                        text -> new OutputFile.OrObject(console, snapshot(console, noDirectory(text))));
    }

    /** A directory, or a file that is read or written more than once. */
    private static Path path(String text) {
        if (text.equals(STANDARD) || isUrl(text)) {
            throw invalid(text, "a local path; this argument cannot be a URL or a standard stream");
        }
        return Path.of(text);
    }

    /** {@link Path} drops a slash at the end, so the name of a missing directory would become that of a file. */
    private static String noDirectory(String text) {
        if (text.endsWith("/") && !isUrl(text)) {
            throw invalid(text, "a file, but this is a directory; name a file in it");
        }
        return text;
    }

    /** A file, or {@code -}. */
    static SnapshotLocation file(Console console, String text) {
        if (isUrl(text)) {
            throw invalid(text, "a file, or - for a pipe");
        }
        return text.equals(STANDARD)
                ? SnapshotLocation.of(console.in(), console.out())
                : SnapshotLocation.of(Path.of(text));
    }

    /** The same, or {@code s3://BUCKET/KEY}. */
    private static SnapshotLocation snapshot(Console console, String text) {
        Matcher object = OBJECT.matcher(text);
        if (object.matches()) {
            return SnapshotLocation.of(new BucketObject(object.group(1), object.group(2)));
        }
        if (isUrl(text)) {
            throw invalid(text, "a file, s3://BUCKET/KEY, or - for a pipe");
        }
        return file(console, text);
    }

    /** A directory, {@code s3://BUCKET/PREFIX}, or a snapshot. */
    private static ArchiveLocation archive(Console console, String text) {
        Matcher bucket = IN_BUCKET.matcher(text);
        if (bucket.matches()) {
            String prefix = Objects.requireNonNullElse(bucket.group(2), "");
            return new ArchiveLocation.InBucket(bucket.group(1), prefix.isEmpty() ? "" : prefix + "/");
        }
        if (text.isBlank() || isUrl(text)) {
            throw invalid(text, "a directory or s3://BUCKET/PREFIX");
        }
        return text.equals(STANDARD)
                ? new ArchiveLocation.InStream(file(console, text))
                : new ArchiveLocation.InDirectory(Path.of(text));
    }

    static boolean isUrl(String text) {
        return URL.matcher(text).matches();
    }

    private static TypeConversionException invalid(String text, String expected) {
        return new TypeConversionException("invalid location \"" + text + "\": expected " + expected);
    }
}
