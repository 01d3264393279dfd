package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.architecture.MainCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the table of packages, which a new developer reads first, agrees with the code. */
class ArchitecturePageTest {
    private static final Path PAGE = Path.of("..", "src-docs", "internals", "architecture.md");
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `([a-z0-9]+|(?:server|data|tools|platform)\\.[a-z0-9]+)` \\|");
    private static final Pattern PACKAGE =
            Pattern.compile("/dev/paxoskv/node/(?=(\\w+))((?:server|data|tools|platform)/\\w+|\\w+)/");

    @Test
    void hasOneRowForEachPackageOfTheUpperLevels() throws IOException {
        List<String> packages = MainCode.sources().stream()
                .flatMap(file -> PACKAGE.matcher(file.toString()).results())
                .flatMap(match -> Stream.of(match.group(1), match.group(2)))
                .map(path -> path.replace('/', '.'))
                .distinct()
                .toList();

        assertThat(ROW.matcher(Files.readString(PAGE)).results().map(row -> row.group(1)))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(packages);
    }
}
