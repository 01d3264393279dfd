package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParameterException;

/** Checks the shell blocks of the documentation without running them. */
@Tag("ci")
class DocumentedCommandsTest {

    /** A call of a script of the repository, and its arguments. */
    private static final Pattern SCRIPT =
            Pattern.compile("(?m)(?:^| )((?:kvstore-node/src/bench|deploy/images)/[a-z-]+|deploy/release)( [^#\n]*|$)");

    private static final Pattern OPTION = Pattern.compile("--[a-z-]+");

    /** A test class or a property of the project in a call of Maven. Properties of plugins have other prefixes. */
    private static final Pattern TEST_OR_PROPERTY = Pattern.compile(
            "-D(?:(?:it\\.)?test=(?!NoTest|SomeTest)(\\w+)|((?:simulation|planner|fuzz|golden|documentation)[\\w.]+))");

    /** This includes that the commands of a block that does not run contain the reason. */
    @Test
    void marksAreKnown() throws IOException {
        assertThat(ShellBlock.all()).isNotEmpty().allMatch(ShellBlock::hasKnownMark);
    }

    @Test
    void blocksThatTheBuildCannotRunHaveAMark() throws IOException {
        assertThat(ShellBlock.all()).filteredOn(ShellBlock::runs).noneMatch(ShellBlock::isImpossible);
    }

    /** This includes the blocks that no test can run. */
    @Test
    void callsOfTheCommandLineAreValid() throws IOException {
        List<String> invalid = new ArrayList<>();
        int calls = 0;
        for (ShellBlock block : ShellBlock.all()) {
            for (Call call : Call.allIn(block.text())) {
                calls++;
                try {
                    call.parse();
                } catch (ParameterException e) {
                    invalid.add(block + ": paxoskv " + call.arguments() + ": " + e.getMessage());
                }
            }
        }
        assertThat(invalid).isEmpty();
        assertThat(calls).isGreaterThan(100);
    }

    /** The build cannot run these scripts, because they start a build or a long test. */
    @Test
    void scriptsHaveTheDocumentedOptions() throws IOException {
        List<MatchResult> calls = findInAllBlocks(SCRIPT);
        assertThat(calls).hasSizeGreaterThan(10);
        for (MatchResult call : calls) {
            Path script = ShellBlock.REPOSITORY.resolve(call.group(1));
            assertThat(script).isExecutable();
            for (MatchResult option : OPTION.matcher(call.group(2)).results().toList()) {
                assertThat(script).content().as(call.group()).contains(option.group());
            }
        }
    }

    /** Maven ignores unknown properties, and the build cannot run itself. */
    @Test
    void callsOfMavenNameExistingTestsAndProperties() throws IOException {
        String sources = sourcesOfOtherTests();
        assertThat(findInAllBlocks(TEST_OR_PROPERTY))
                .map(name -> name.group(1) != null ? "class " + name.group(1) : name.group(2))
                .hasSizeGreaterThan(10)
                .allMatch(sources::contains);
    }

    private static List<MatchResult> findInAllBlocks(Pattern pattern) throws IOException {
        return ShellBlock.all().stream()
                .flatMap(block -> pattern.matcher(block.text()).results())
                .toList();
    }

    private static String sourcesOfOtherTests() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String module :
                List.of("kvstore-node", "kvstore-node/core", "kvstore-node/clients/java", "kvstore-operator")) {
            try (Stream<Path> files = Files.walk(ShellBlock.REPOSITORY.resolve(module + "/src/test/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    sources.append(file.endsWith("DocumentedCommandsTest.java") ? "" : Files.readString(file));
                }
            }
        }
        return sources.toString();
    }
}
