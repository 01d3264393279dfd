package dev.paxoskv.operator.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code deploy/licenses/Notices.java}, and the copies of the project's own license. */
@Tag("ci")
class NoticesTest {
    @TempDir
    Path directory;

    private Path jar(String path, String... entries) throws IOException {
        Path file = Files.createDirectories(directory.resolve(path)).resolve("library.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String entry : entries) {
                zip.putNextEntry(new ZipEntry(entry));
                zip.write(("content of " + entry).getBytes(UTF_8));
            }
        }
        return file;
    }

    private Run collect(String classPath) throws IOException {
        return new StubbedCopy(directory)
                .withScript("run", "exec \"$@\"")
                .runFile(
                        "run",
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "../deploy/licenses/Notices.java",
                        "..",
                        directory.toString(),
                        classPath);
    }

    @Test
    void hasTheTextsOfTheJarsAndThoseThatTheyLack() throws IOException {
        Run run = collect(jar("io/netty/a/1", "META-INF/NOTICE.txt", "License.class") + ":"
                + jar("org/mvnpm/lit/2", "META-INF/NOTICE.txt", "static/3.3/LICENSE"));

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(Files.readString(directory.resolve("LIBRARY-NOTICES.txt")))
                .contains("io/netty/a/1/library.jar: Apache-2.0", "The Netty Project", "END OF TERMS AND CONDITIONS")
                .contains("content of static/3.3/LICENSE")
                .containsOnlyOnce("content of META-INF/NOTICE.txt")
                .doesNotContain("License.class", directory.toString());
    }

    @ParameterizedTest
    @CsvSource({"org/example/a/1, add the license of", "org/bouncycastle/a/1, contains no license"})
    void libraryWithoutLicenseFailsTheBuild(String path, String message) throws IOException {
        Run run = collect(jar(path, "A.class").toString());

        assertThat(run.exitCode()).isOne();
        assertThat(run.output()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kvstore-node", "kvstore-node/core", "kvstore-node/clients/java", "kvstore-operator"})
    void eachJarHasTheLicense(String module) {
        assertThat(Path.of("..", module, "src/main/resources/META-INF/LICENSE"))
                .hasSameTextualContentAs(Path.of("../LICENSE"));
    }
}
