package dev.paxoskv.node.data.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.paxoskv.node.platform.input.Visible;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

class YamlWriterTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static String yaml(JsonNode tree) {
        return YamlWriter.write(tree, 1 << 20).orElseThrow();
    }

    @Test
    void hasTheLayoutOfKubectl() throws IOException {
        assertThat(yaml(JSON.readTree("""
                {"10": 1, "9": null, "b": [{"y": "500m", "x": [[1, 2], {}]}, "--port=80"],
                 "a": {"text": "one\\n\\ntwo\\n", "ip": "10.0.0.1", "cron": "* * *", "none": []}}"""))).isEqualTo("""
                        a:
                          cron: '* * *'
                          ip: 10.0.0.1
                          none: []
                          text: |
                            one

                            two
                        b:
                        - x:
                          - - 1
                            - 2
                          - {}
                          "y": 500m
                        - --port=80
                        "9": null
                        "10": 1
                        """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "No", "~", "0x1F", "0o17", "1e3", "1_000", "1:30", ".5", "-.inf", "2026-01-01", "<<"})
    void quotesWhatLooksLikeAnotherType(String text) {
        assertThat(yaml(TextNode.valueOf(text))).isEqualTo('"' + text + "\"\n");
    }

    @Test
    void aParserReadsEachStringBackAndNoneControlsATerminal() {
        List<String> parts = List.of(
                " ",
                "\n",
                "\n",
                "\t",
                "\r",
                ":",
                "#",
                "-",
                "---",
                "...",
                ".",
                "'",
                "\"",
                "\\",
                "?",
                "|",
                ">",
                "&",
                "*",
                "!",
                "%",
                "{",
                "[",
                ",",
                "=",
                "0",
                "1",
                "e",
                "_",
                "+",
                "x",
                "a",
                "null",
                "ä",
                "😀",
                "\u001b[2J",
                "\u0085",
                "\u00a0",
                "\u202e",
                "\u2028",
                "\ufeff",
                "\uffff",
                "\udb40\udc41",
                "k".repeat(600));
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String text =
                    random.ints(1 + i % 5, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            Object data = i % 7 == 0 ? text : Map.of(text, List.of(text, Map.of(text, text)));
            String yaml = yaml(JSON.valueToTree(data));

            assertThat(new Yaml().<Object>load(yaml)).as(yaml).isEqualTo(data);
            assertThat(Visible.lines(yaml)).isEqualTo(yaml);
        }
    }

    @Test
    void theLengthIsLimited() {
        assertThat(YamlWriter.write(TextNode.valueOf("abc"), 4)).contains("abc\n");
        assertThat(YamlWriter.write(TextNode.valueOf("abcd"), 4)).isEmpty();
    }
}
