package dev.paxoskv.node.tools.desired;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SourceWriterTest {
    private static final List<String> ODD = List.of(
            "",
            " ",
            "no",
            "007",
            "~",
            "<<",
            "/a",
            "a/",
            "a",
            "a/b",
            "a//b",
            "# x",
            "! x",
            "a: b",
            "a=b",
            "=======",
            "x\n",
            "x\n\n",
            "\nx",
            "a\n b\n",
            "a\r\nb",
            "\t",
            "a\n\tb",
            "\0",
            "\ufeffx",
            "\u0085",
            "\u2028",
            "\\",
            "\"'",
            "- x",
            "---",
            "*x",
            "😀",
            "key",
            "k".repeat(2000));

    @TempDir
    Path top;

    private static DesiredKeys keys(String... namesAndValues) {
        DesiredKeys keys = new DesiredKeys("the export", "app/");
        for (int i = 0; i < namesAndValues.length; i += 2) {
            keys.add(namesAndValues[i].getBytes(ISO_8859_1), namesAndValues[i + 1].getBytes(ISO_8859_1), 0);
        }
        return keys;
    }

    @ParameterizedTest
    @EnumSource(names = {"YAML", "JSON", "PROPERTIES"})
    void holdsEveryText(SourceFormat format) throws IOException {
        DesiredKeys keys = keys();
        ODD.forEach(text -> keys.add(text.getBytes(UTF_8), text.getBytes(UTF_8), 0));
        DesiredKeys read = keys();

        var _ = SourceFile.read(new ByteArrayInputStream(SourceWriter.file(keys, format)), format, false, read);

        assertThat(SourcesTest.texts(read)).isEqualTo(SourcesTest.texts(keys)).hasSize(ODD.size());
    }

    @Test
    void writesNoDateAndOnlyYamlHoldsBinaryValues() throws IOException {
        assertThat(SourceWriter.file(keys("b", "2", "a", "1"), SourceFormat.PROPERTIES))
                .asString(UTF_8)
                .isEqualTo("a=1\nb=2\n");
        assertThat(SourceWriter.file(keys("a", "\u00ff"), SourceFormat.YAML))
                .asString(UTF_8)
                .isEqualTo("a: !!binary /w==\n");
        for (SourceFormat format : List.of(SourceFormat.JSON, SourceFormat.PROPERTIES)) {
            assertThatThrownBy(() -> SourceWriter.file(keys("a", "\u00ff"), format))
                    .hasMessageContainingAll("\"app/a\"", "its value is not UTF-8", "--format jsonl");
        }
        assertThatThrownBy(() -> SourceWriter.file(keys("\u00ff", "a"), SourceFormat.YAML))
                .hasMessageContaining("it is not UTF-8");
    }

    @Test
    void writesADirectory() throws IOException {
        SourceWriter.directory(
                keys("a/b", "1", "c", "x\ny\n", "d", "x\ny", "e", "\u00ff\n", "f", ""), top.resolve("out"));

        assertThat(top.resolve("out/a/b")).hasBinaryContent("1\n".getBytes(UTF_8));
        assertThat(top.resolve("out/c")).hasBinaryContent("x\ny\n".getBytes(UTF_8));
        assertThat(top.resolve("out/d")).hasBinaryContent("x\ny".getBytes(UTF_8));
        assertThat(top.resolve("out/e")).hasBinaryContent(new byte[] {-1, '\n'});
    }

    @Test
    void leavesNothingIfADirectoryCannotHoldAKey() {
        for (DesiredKeys keys : List.of(
                keys("../x", ""),
                keys("/x", ""),
                keys(".env", ""),
                keys("a/", ""),
                keys("a", "", "a/b", ""),
                keys("a", "", "a/b/c", ""),
                keys("a", "x\n"),
                keys("a", "x\r\ny"))) {
            assertThatThrownBy(() -> SourceWriter.directory(keys, top.resolve("out")))
                    .hasMessageContaining("the format directory cannot hold the key");
            assertThat(top).isEmptyDirectory();
        }
    }
}
