package dev.paxoskv.node.tools.desired;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.paxoskv.node.tools.rest.OperationFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The readers of files for {@code paxoskv apply}. */
class SourcesTest {
    private static final Map<String, String> SAMPLE =
            Map.of("app/country", "no", "app/db/pin", "007", "app/db/version", "1.10", "app/motto", "grüß # dich");

    private static final Map<SourceFormat, String> SAMPLES = Map.of(
            SourceFormat.YAML, """
            country: no
            db:
              pin: 007
              version: 1.10
            motto: "grüß # dich"
            """,
            SourceFormat.JSON, """
            {"country": "no",
             "db": {"pin": "007", "version": 1.10},
             "motto": "grüß # dich"}
            """,
            SourceFormat.PROPERTIES, """
            country=no
            db/pin = 007
            db/version: 1.10
            motto=grüß # dich
            """,
            SourceFormat.JSONL, """
            {"key":"app/country","value":"no"}
            {"key":"app/db/pin","value":"007"}
            {"key":"app/db/version","value":"1.10"}
            {"key":"app/lock","value":"me","lease":"0000000000000007"}
            {"key":"app/motto","value":"grüß # dich"}
            {"end":true,"keys":5}
            """);

    static Map<String, String> texts(DesiredKeys keys) {
        Map<String, String> texts = new TreeMap<>();
        keys.iterator()
                .forEachRemaining(each -> texts.put(new String(each.key(), UTF_8), new String(each.value(), UTF_8)));
        return texts;
    }

    private static Map<String, String> read(@Nullable SourceFormat format, byte[] content) throws IOException {
        DesiredKeys keys = new DesiredKeys("f", "app/");
        var _ = SourceFile.read(new ByteArrayInputStream(content), format, false, keys);
        return texts(keys);
    }

    private static Map<String, String> read(@Nullable SourceFormat format, String text) throws IOException {
        return read(format, text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @EnumSource(names = {"YAML", "JSON", "PROPERTIES", "JSONL"})
    void readsAFileHoweverItWasSaved(SourceFormat format) throws IOException {
        String clean = Objects.requireNonNull(SAMPLES.get(format));
        String commented = "# first\n\n" + clean.replace("\n", "\n\n  # a comment\n");
        for (String text : List.of(clean, clean.strip(), commented, "\ufeff" + commented.replace("\n", "\r\n"))) {
            assertThat(read(format, text)).isEqualTo(SAMPLE);
            if (format == SourceFormat.JSON || format == SourceFormat.JSONL) {
                assertThat(read(null, text)).isEqualTo(SAMPLE);
            }
        }
        assertThat(read(format, clean.getBytes(UTF_16))).isEqualTo(SAMPLE);
    }

    static Stream<Arguments> accepted() {
        return Stream.of(
                arguments("YAML", "a: null\nb: ~\nc: ''\nd: {}\n0x1F: 1e3", "{0x1F=1e3, a=null, b=~, c=}"),
                arguments("YAML", "a: 1\na/b: 2\nc: {d: 3}\nc/e: 4", "{a=1, a/b=2, c/d=3, c/e=4}"),
                arguments("YAML", "a: &x {p: 1}\nb: *x\nc: &y 2\nd: *y", "{a/p=1, b/p=1, c=2, d=2}"),
                arguments(
                        "YAML",
                        "a: &x {p: 1, q: 1}\nb: {q: 2, <<: [*x, {p: 3, r: 3}]}",
                        "{a/p=1, a/q=1, b/p=1, b/q=2, b/r=3}"),
                arguments("YAML", "'<<': 1\nb: !!binary aGk=\nc: !!str 1", "{<<=1, b=hi, c=1}"),
                arguments("YAML", "---\na: |\r\n  x\r\n  y\r\n---\n# end\n", "{a=x\ny\n}"),
                arguments("YAML", "a: '[1, 2]'", "{a=[1, 2]}"),
                arguments("YAML", "# nothing\n", "{}"),
                arguments(
                        "JSON",
                        "{/* c */ \"a\": -0, \"b\": 1E+3, // d\n\"c\": null, \"d\": true,}",
                        "{a=-0, b=1E+3, c=null, d=true}"),
                arguments("JSON", "{\"key\": \"a\", \"value\": \"b\"}", "{key=a, value=b}"),
                arguments("PROPERTIES", "a=1\na.b=2\nc=\nd e\n! f=g", "{a=1, a.b=2, c=, d=e}"),
                arguments("PROPERTIES", "# x\\\na=1,\\\n  #2\nb=\\u00e9\\\\\nc=3\\", "{a=1,#2, b=é\\, c=3}"));
    }

    @ParameterizedTest
    @MethodSource("accepted")
    void storesWhatWasTyped(SourceFormat format, String text, String expected) throws IOException {
        assertThat(read(format, text).toString().replace("app/", "")).isEqualTo(expected);
    }

    static Stream<Arguments> rejected() {
        return Stream.of(
                arguments("YAML", "a: 1\nb: 2\n'a': 1", "line 3: the name \"a\" is already in line 1"),
                arguments("YAML", "a: 1\na:\n  b: 2", "line 2: the name \"a\" is already in line 1"),
                arguments("YAML", "a/b: 1\na:\n  b: 2", "line 3: the key \"app/a/b\" is already in line 1"),
                arguments("YAML", "a/:\n  b: 2", "line 1: the name \"a/\" would put two slashes"),
                arguments("YAML", "a: 1\nb:\nc: 2", "line 2: a value is missing"),
                arguments("YAML", "a:\n  - s3cret", "line 2: a list is neither"),
                arguments("YAML", "a: 1\n---\nb: 2", "line 3: this is a second document"),
                arguments("YAML", "a=s3cret", "line 1: expected lines of the form"),
                arguments("YAML", "a: !s3cret x", "line 1: this tag is not supported"),
                arguments("YAML", "a: *s3cret", "line 1: this alias has no anchor"),
                arguments("YAML", "a: &x\n  <<: *x", "line 2: this alias has no anchor"),
                arguments("YAML", "a: &x 1\nb: {<<: *x}", "line 2: expected a mapping after <<"),
                arguments("YAML", "<<: {a: 1}\n<<: {a: 2}", "line 2: the merge key << is already in line 1"),
                arguments("YAML", "a: {{ s3cret }}", "line 1: "),
                arguments("YAML", "a: 1\nb: s3cret: x", "line 2: invalid YAML"),
                arguments("YAML", "a: 1\nb: \u0001", "line 2: invalid YAML"),
                arguments("YAML", "a: \"\\ud800\"", "line 1: the text has \\ud800"),
                arguments("YAML", "a: " + "{a: ".repeat(100_000), "line 1: the names are nested more than 64"),
                arguments("JSON", "{\"a\": 1,\n\"a\": 2}", "line 2: invalid JSON: Duplicate field 'a'"),
                arguments(
                        "JSON", "{\"a/b\": 1,\n\"a\": {\"b\": 2}}", "line 2: the key \"app/a/b\" is already in line 1"),
                arguments("JSON", "{\n\"a\": [1]}", "line 2: a list is neither"),
                arguments("JSON", "{\"a\": s3cret}", "line 1: invalid JSON: a text has no quotes"),
                arguments("JSON", "{\"a\": 1", "line 1: invalid JSON: the text is truncated"),
                arguments("JSON", "{}\n{}", "line 2: more text follows"),
                arguments("PROPERTIES", "a=1\\\n2\n\n\\u0061 3", "line 4: the key \"app/a\" is already in line 1"),
                arguments("PROPERTIES", "a=1\n<<<<<<< HEAD", "line 2: this is a marker of a merge conflict"),
                arguments("PROPERTIES", "[s3cret]", "line 1: expected name=value"),
                arguments("PROPERTIES", "a=C:\\users", "line 1: \\u needs four"),
                arguments(
                        "JSONL",
                        "{\"key\":\"apple\",\"value\":\"\"}",
                        "line 1: the key \"apple\" is outside the prefix"),
                arguments(
                        "JSONL",
                        "{\"key\":\"app/a\",\"value\":\"\"}\n".repeat(2),
                        "line 2: the key \"app/a\" is already"),
                arguments("JSONL", "{\"key\":\"app/a\",\"value\":\"\"}", "f is truncated"));
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("rejected")
    void namesTheLineOfADefectButNoValue(SourceFormat format, String text, String message) {
        assertThatThrownBy(() -> read(format, text))
                .isInstanceOf(OperationFailure.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void guessesNoFormatButJson() throws IOException {
        assertThatThrownBy(() -> read(null, "a: 1")).hasMessageContaining("--format yaml");
        assertThat(read(null, "{\"end\":true,\"keys\":0}")).isEmpty();
        assertThat(SourceFormat.ofFile("a.b/c.YML")).contains(SourceFormat.YAML);
        assertThat(SourceFormat.ofFile("yaml")).isEmpty();
    }

    private static String aliases(int levels, String leaf) {
        StringBuilder text = new StringBuilder("l0: &l0 " + leaf + "\n");
        for (int level = 1; level <= levels; level++) {
            String below = "*l" + (level - 1);
            text.append(IntStream.range(0, 10)
                    .mapToObj(name -> name + ": " + below)
                    .collect(Collectors.joining(", ", "l%d: &l%d {".formatted(level, level), "}\n")));
        }
        return text.toString();
    }

    @Test
    void refusesAliasesThatExpandBeyondTheLimits() throws IOException {
        assertThat(read(SourceFormat.YAML, aliases(3, "x"))).hasSize(1111);
        for (String bomb : List.of(aliases(30, "x"), aliases(30, "{}"), aliases(4, "x".repeat(100_000)))) {
            assertThatThrownBy(() -> read(SourceFormat.YAML, bomb)).hasMessageContaining("more than 1000000 keys");
        }
    }

    @Test
    void readsCharactersOfTwoUnitsAtEachPosition() throws IOException {
        for (String value : List.of("😀".repeat(3000), "x" + "😀".repeat(3000))) {
            assertThat(read(SourceFormat.YAML, "a: " + value)).containsEntry("app/a", value);
        }
    }

    @Test
    void completesAPrefixToAFolder() {
        assertThat(Stream.of("app", "app/", "app:", "app.", "app-", "").map(DesiredKeys::folder))
                .containsExactly("app/", "app/", "app:", "app.", "app-/", "");
    }
}
