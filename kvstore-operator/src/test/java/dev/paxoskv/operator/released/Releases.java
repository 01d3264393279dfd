package dev.paxoskv.operator.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The names that programs use, for each release. Never remove a line from its lists: add an alias to the product. */
public final class Releases {
    private static final List<String> COMMITS =
            List.of("6ede42f", "e026921", "2a2e3c3f", "04b18252", "039cfb60", "daab74b1", "2d8d786d");

    private Releases() {}

    /**
     * Fails if a release has a name in this list that does not exist. Writes the existing names to {@code target/released},
     * from where the lists of a new release are copied.
     */
    public static void assertNothingIsMissing(String list, Set<String> existing) throws IOException {
        Files.write(
                Files.createDirectories(Path.of("target/released")).resolve(list + ".txt"), new TreeSet<>(existing));
        for (String commit : COMMITS) {
            Path file = Path.of("src/test/resources/released", commit, list + ".txt");
            assertThat(Files.readAllLines(file))
                    .isNotEmpty()
                    .filteredOn(name -> !existing.contains(name))
                    .as("names of %s that are gone; keep them as deprecated aliases", file)
                    .isEmpty();
        }
    }
}
