package dev.paxoskv.operator.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** The names that the manual of the last release teaches. A name leaves these lists only together with an upgrade step. */
public final class Releases {
    private static final String COMMIT = "2d8d786d";

    private Releases() {}

    /**
     * Fails if the release has a name in this list that does not exist. Writes the existing names to {@code target/released},
     * from where the lists of a new release are copied.
     */
    public static void assertNothingIsMissing(String list, Set<String> existing) throws IOException {
        Files.write(
                Files.createDirectories(Path.of("target/released")).resolve(list + ".txt"), new TreeSet<>(existing));
        Path file = Path.of("src/test/resources/released", COMMIT, list + ".txt");
        assertThat(Files.readAllLines(file))
                .isNotEmpty()
                .filteredOn(name -> !existing.contains(name))
                .as("names of %s that are gone", file)
                .isEmpty();
    }
}
