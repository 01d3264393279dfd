package dev.paxoskv.node.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class DecodeOptionsTest {
    /** The indentation makes each short line of such a text long. */
    @ParameterizedTest
    @CsvSource({"labels, TABLE", "labels, YAML", "managedFields, YAML"})
    void aSmallObjectCannotBecomeAHugeText(String field, String format) {
        assertThat(printed(field, format, 100)).contains("ConfigMap");
        assertThat(printed(field, format, 100_000)).contains("too large").hasSizeLessThan(200);
    }

    private static Output output(String format) {
        Output output = new Output();
        new CommandLine(output).parseArgs("-o", format);
        return output;
    }

    private static String printed(String field, String format, int lines) {
        String nested = "{\"a\":".repeat(150) + '"' + "x\\n".repeat(lines) + '"' + "}".repeat(150);
        String object =
                "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"" + field + "\":" + nested + "}}";
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        new DecodeOptions()
                .print(
                        new Console(InputStream.nullInputStream(), out, out),
                        output(format),
                        "",
                        object.getBytes(UTF_8),
                        OutputJson.object());
        return text.toString(UTF_8);
    }
}
