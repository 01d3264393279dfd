package dev.paxoskv.node.tools.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceDirectoryTest {
    @TempDir
    Path top;

    private List<String> warnings = List.of();

    private void write(String name, String text) throws IOException {
        Path file = top.resolve("config").resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }

    private void link(String name, String target) throws IOException {
        Files.createSymbolicLink(top.resolve("config").resolve(name), Path.of(target));
    }

    private Map<String, String> read(boolean isExact) throws IOException {
        DesiredKeys keys = new DesiredKeys("config", "");
        warnings = SourceDirectory.read(top.resolve("config"), isExact, keys);
        return SourcesTest.texts(keys);
    }

    @Test
    void ignoresTheHiddenFilesOfACheckout() throws IOException {
        write(".git/config", "token");
        write(".gitignore", "x");
        write("db/.env", "x");
        write("db/host", "h\n");
        link("same", "db/host");

        assertThat(read(false)).isEqualTo(Map.of("db/host", "h", "same", "h"));
        assertThat(warnings).containsExactly("ignored \"db/.env\", because its name starts with a dot");
    }

    @Test
    void readsAMountedConfigMap() throws IOException {
        write("..2027_01_09/mode", "fast");
        write("..2027_01_09/db/host", "h");
        link("..data", "..2027_01_09");
        link("mode", "..data/mode");
        link("db", "..data/db");

        assertThat(read(false)).isEqualTo(Map.of("db/host", "h", "mode", "fast"));
        assertThat(warnings).isEmpty();
    }

    @Test
    void removesWhatEditorsAddToTextUnlessAsked() throws IOException {
        Map<String, String> files =
                Map.of("one", "\ufeff 007 \r\n\r\n", "pem", "a\r\n# b\r\n\r\n", "empty", "\n", "proto", "\n\u0001\r\n");
        for (Map.Entry<String, String> file : files.entrySet()) {
            write(file.getKey(), file.getValue());
        }

        assertThat(read(false))
                .isEqualTo(Map.of("one", " 007 ", "pem", "a\n# b\n", "empty", "", "proto", "\n\u0001\r\n"));
        assertThat(read(true)).isEqualTo(files);
    }

    @ParameterizedTest
    @CsvSource({
        "../outside, out of the directory",
        ".git/config, a hidden file",
        ".git, a hidden file",
        "missing, a link to nothing",
        "., a directory that contains it"
    })
    void refusesALinkTo(String target, String message) throws IOException {
        write(".git/config", "token");
        Files.writeString(top.resolve("outside"), "token");
        link("key", target);

        assertThatThrownBy(() -> read(false)).hasMessageContainingAll("\"key\"", message);
    }

    @Test
    void takesNoOtherDirectoryForAMountedOne() throws IOException {
        write(".git/config", "token");
        write("mode", "fast");
        link("..data", ".git");

        assertThat(read(false)).isEqualTo(Map.of("mode", "fast"));
    }
}
