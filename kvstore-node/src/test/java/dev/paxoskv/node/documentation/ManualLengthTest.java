package dev.paxoskv.node.documentation;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the manual short. "Where a fact belongs" in {@code contributing.md} lists the other homes of a fact. */
class ManualLengthTest {
    private static final Path MANUAL = Path.of("..", "src-docs");
    private static final Pattern WORD = Pattern.compile("\\S+");

    private static final Predicate<String> GENERATED =
            matching("reference/(commands|rest-routes|settings|etcd-flags|metrics|operator-metrics|resources).md");
    private static final Predicate<String> FOR_CONTRIBUTORS = matching("internals/.*|contributing.md");
    private static final Predicate<String> GUIDE = matching("(get-started|how-to|operations)/.*");

    /** A reader looks up one error or one alert in these. */
    private static final Predicate<String> LIST = matching("operations/(.*troubleshooting|monitoring).md");

    @Test
    void eachGuideIsShort() throws IOException {
        assertThat(pages(GUIDE.and(not(LIST))))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(words(page)).as(page).isLessThanOrEqualTo(1_500));
    }

    @Test
    void bothBooksAreShort() throws IOException {
        assertThat(words(pages(not(GENERATED.or(FOR_CONTRIBUTORS))))).isBetween(1L, 85_000L);
        assertThat(words(pages(FOR_CONTRIBUTORS))).isBetween(1L, 30_000L);
    }

    private static Predicate<String> matching(String paths) {
        return Pattern.compile(paths).asMatchPredicate();
    }

    private static List<String> pages(Predicate<String> selected) throws IOException {
        try (Stream<Path> files = Files.walk(MANUAL)) {
            return files.map(file -> MANUAL.relativize(file).toString())
                    .filter(page -> page.endsWith(".md") && selected.test(page))
                    .toList();
        }
    }

    private static long words(List<String> pages) {
        return pages.stream().mapToLong(ManualLengthTest::words).sum();
    }

    private static long words(String page) {
        try {
            return WORD.matcher(Files.readString(MANUAL.resolve(page)))
                    .results()
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
