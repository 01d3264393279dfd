package dev.paxoskv.operator.trial;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class SetVersionTest {
    private static final String SCRIPT = "deploy/set-version";

    @TempDir
    Path directory;

    private StubbedCopy copy() throws IOException {
        StubbedCopy copy = new StubbedCopy(directory);
        for (String path : List.of(
                "README.md",
                "pom.xml",
                "helm",
                "src-docs",
                "kvstore-node/pom.xml",
                "kvstore-node/api-test/pom.xml",
                "kvstore-node/clients",
                "kvstore-node/core/pom.xml",
                "kvstore-node/src/main",
                "kvstore-operator/pom.xml",
                "kvstore-operator/src/main",
                "kvstore-operator/src/test/resources/charts")) {
            StubbedCopy _ = copy.with(path);
        }
        return copy;
    }

    @Test
    void allFilesHaveTheVersionOfTheBuild() throws IOException {
        Run run = copy().runFile(SCRIPT, BuildVersion.FULL);

        assertThat(run.output()).as("the files with another version").isEmpty();
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void leavesTheOldVersionOnlyInPagesOnReleases() throws IOException {
        Run run = copy().runFile(SCRIPT, "98.76.54");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(directory.resolve("pom.xml")).content().containsOnlyOnce("<version>98.76.54</version>");
        assertThat(directory.resolve("deploy/images/build")).isExecutable();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString();
                if (!name.matches(".*/(changelog\\.md|support\\.md|(target|__pycache__|\\.[^/]+)/.*)")) {
                    assertThat(Files.readString(file, ISO_8859_1))
                            .as(name)
                            .doesNotContainPattern("(?<![0-9.])\\Q" + BuildVersion.VERSION + "\\E");
                }
            }
        }
    }

    @Test
    void rejectsOtherText() throws IOException {
        StubbedCopy copy = new StubbedCopy(directory);
        for (String version : List.of("", "1.2", "v1.2.3", "01.2.3", "1.2.3/x", "1.2.3\n1.2.4", "--help")) {
            Run run = copy.runFile(SCRIPT, version);

            assertThat(run.exitCode()).as(version).isEqualTo(2);
            assertThat(run.output()).startsWith("usage:");
        }
    }
}
