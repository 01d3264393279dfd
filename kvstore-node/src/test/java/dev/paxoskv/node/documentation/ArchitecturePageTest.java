package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.architecture.MainCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the table of packages, which a new developer reads first, agrees with the code. */
class ArchitecturePageTest {
    private static final Path PAGE = Path.of("..", "src-docs", "internals", "architecture.md");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z0-9]+)` \\|");
    private static final Pattern TOP_LEVEL_PACKAGE = Pattern.compile("/dev/paxoskv/node/(\\w+)/");

    @Test
    void hasOneRowForEachTopLevelPackage() throws IOException {
        List<String> packages = MainCode.sources().stream()
                .flatMap(file -> TOP_LEVEL_PACKAGE.matcher(file.toString()).results())
                .map(match -> match.group(1))
                .distinct()
                .toList();

        assertThat(ROW.matcher(Files.readString(PAGE)).results().map(row -> row.group(1)))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(packages);
    }
}
