package dev.paxoskv.node.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A release, as {@code src/test/resources/released/record} has recorded it. Each release has its data, and the latest one
 * also its lists of names.
 *
 * @param commit the short id of its commit
 */
public record Release(String commit) {
    private static final Path RECORDS = Path.of("src/test/resources/released");

    /** The release whose programs must keep working. */
    public static final Release LATEST = new Release("2d8d786d");

    /** Returns all releases. */
    public static Stream<Release> all() {
        return Stream.of("6ede42f", "e026921", "2a2e3c3f", "04b18252", "039cfb60", "daab74b1", LATEST.commit())
                .map(Release::new);
    }

    /** Returns the lines of one of its lists, such as {@code rest}. */
    public List<String> names(String list) throws IOException {
        Path file = RECORDS.resolve(commit).resolve(list + ".txt");
        List<String> names = Files.readAllLines(file);
        if (names.isEmpty()) {
            throw new IOException(file + " is empty");
        }
        return names;
    }

    /** Unpacks the data directory, the snapshots, the archive and the descriptions of their content. */
    public void unpackData(Path directory) throws IOException {
        try (ZipInputStream zip =
                new ZipInputStream(Files.newInputStream(RECORDS.resolve(commit).resolve("data.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    Path file = directory.resolve(entry.getName());
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
        }
    }
}
