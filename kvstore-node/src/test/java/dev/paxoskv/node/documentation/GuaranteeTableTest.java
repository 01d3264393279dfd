package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.annotation.Testable;

/** Checks that the table in {@code testing.md} gives each documented guarantee tests that run before a merge. */
class GuaranteeTableTest {
    private static final Pattern GUARANTEE = Pattern.compile("(?m)^- \\**([^.]+)\\.");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (?!guarantee )([^|]+) \\|.*\\| ([^|]*)\\|$");
    private static final Pattern TEST = Pattern.compile("`([\\w.]+)#(\\w+)`");

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "src-docs/concepts/overview.md"})
    void hasEachGuaranteeAndTheCutOver(String page) throws IOException {
        List<String> guarantees = GUARANTEE
                .matcher(section(page))
                .results()
                .map(each -> each.group(1))
                .toList();
        assertThat(guarantees).isNotEmpty();
        assertThat(rows())
                .extracting(row -> row.group(1))
                .containsAll(guarantees)
                .contains("Cut-over");
    }

    @Test
    void namesTestsThatRunInCi() throws IOException, ClassNotFoundException {
        for (MatchResult row : rows()) {
            List<MatchResult> tests = TEST.matcher(row.group(2)).results().toList();
            assertThat(tests).as(row.group()).isNotEmpty();
            for (MatchResult test : tests) {
                Class<?> type = Class.forName(
                        "dev.paxoskv.node." + test.group(1), false, getClass().getClassLoader());
                assertThat(type.getDeclaredMethods())
                        .as("%s is a test of the short or the CI tier", test.group())
                        .filteredOn(method -> method.getName().equals(test.group(2)))
                        .anyMatch(method -> isAnnotated(method, Testable.class) && runsInCi(type) && runsInCi(method));
            }
        }
    }

    private static boolean runsInCi(AnnotatedElement test) {
        return !isAnnotated(test, Disabled.class)
                && findRepeatableAnnotations(test, Tag.class).stream()
                        .noneMatch(tag -> tag.value().equals("full"));
    }

    private static List<MatchResult> rows() throws IOException {
        return ROW.matcher(section("src-docs/internals/testing.md")).results().toList();
    }

    private static String section(String page) throws IOException {
        String text = Files.readString(Path.of("..", page));
        int start = text.indexOf("\n## Guarantees\n");
        assertThat(start).as("the section Guarantees of %s", page).isPositive();
        return text.substring(start, text.indexOf("\n## ", start + 1));
    }
}
