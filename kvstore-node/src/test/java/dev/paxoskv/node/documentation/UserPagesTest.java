package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the pages for users need neither the sources nor the git history, which a release does not contain. */
class UserPagesTest {
    private static final Path MANUAL = Path.of("..", "src-docs");

    /** Examples, manifests and protocol definitions are there to be copied, so pages may link to them. */
    private static final Pattern LINK_TO_CODE = Pattern.compile(
            "]\\((?![^)]*clients/examples/)[^)]*(src/(main|test)/java|python/src/|\\.java[#)])[^)\\s]*");

    private static final Pattern RELEASE_COMMIT = Pattern.compile("6ede42f|e026921|2a2e3c3|04b1825");

    @Test
    void explainInsteadOfLinkingToCode() throws IOException {
        assertThat(matches(LINK_TO_CODE)).as("links to code").isEmpty();
    }

    @Test
    void callReleasesByTheirNames() throws IOException {
        assertThat(matches(RELEASE_COMMIT))
                .filteredOn(match -> !match.startsWith("support.md"))
                .as("commits in place of the names in support.md")
                .isEmpty();
    }

    private static List<String> matches(Pattern pattern) throws IOException {
        List<String> found = new ArrayList<>();
        for (Path page : pages()) {
            pattern.matcher(Files.readString(page))
                    .results()
                    .forEach(match -> found.add(MANUAL.relativize(page) + ": " + match.group()));
        }
        return found;
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(MANUAL)) {
            return Stream.concat(Stream.of(MANUAL.resolveSibling("README.md")), files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .filter(file -> !file.startsWith(MANUAL.resolve("internals")) && !file.endsWith("contributing.md"))
                    .toList();
        }
    }
}
