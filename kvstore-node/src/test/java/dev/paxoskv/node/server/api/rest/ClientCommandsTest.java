package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class ClientCommandsTest extends CommandTestBase {
    private static final byte[] NOT_TEXT = {(byte) 0xff, 0, '\n', (byte) 0x80};

    @TempDir
    Path files;

    private static JsonNode json(CommandLineRun run) throws Exception {
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        return new ObjectMapper().readTree(run.output());
    }

    @Test
    void getReturnsTheValueOfPut() {
        assertThat(run("put", "k", "hello").text()).isEqualTo("written at revision 2" + System.lineSeparator());
        assertThat(run("get", "k").text()).isEqualTo("hello");
    }

    @Test
    void readsValuesUnchangedFromStandardInputAndFiles() throws Exception {
        Path file = Files.write(files.resolve("value"), NOT_TEXT);

        assertThat(withInput(NOT_TEXT, "put", "in", "-").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run("put", "file", "--file", file.toString()).exitCode()).isEqualTo(ExitCode.OK);

        assertThat(run("get", "in").output()).isEqualTo(NOT_TEXT);
        assertThat(run("get", "file").output()).isEqualTo(NOT_TEXT);
    }

    @Test
    void aValueMayBeEmptyOrBeginWithADash() {
        assertThat(run("put", "empty", "").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run("put", "--", "dash", "-5").exitCode()).isEqualTo(ExitCode.OK);

        assertThat(run("get", "empty").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run("get", "empty").output()).isEmpty();
        assertThat(run("get", "dash").text()).isEqualTo("-5");
    }

    @Test
    void aValueMayBeginWithAnAtSign() throws Exception {
        String file = "@" + Files.writeString(files.resolve("words"), "two words");
        for (String value : List.of("@@home", file)) {
            assertThat(run("put", "k", value).exitCode()).isEqualTo(ExitCode.OK);
            assertThat(run("get", "k").text()).isEqualTo(value);
        }
    }

    @Test
    void reportsUnreadableFile() {
        CommandLineRun run = run("put", "k", "--file", files.resolve("missing").toString());

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains("cannot read", "missing");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void anyTextIsAKeyAndReachesTheNodeUnchanged() {
        for (String key : List.of("a/b", "//x", "..", "a b", "a+b", "%2F", "?x=1", "#", "ä€😀", "\n", "&=;")) {
            assertThat(run("put", key, "of " + key).exitCode()).as(key).isEqualTo(ExitCode.OK);
            assertThat(run("get", key).text()).isEqualTo("of " + key);
            assertThat(value(key)).isEqualTo(("of " + key).getBytes(UTF_8));
        }
        assertThat(node.requests()).contains("PUT /api/v1/kv/a%2Fb", "PUT /api/v1/kv/%C3%A4%E2%82%AC%F0%9F%98%80");
    }

    @Test
    void jsonContainsTheRevisions() throws Exception {
        put("k", "old");
        put("k", "new");
        put("raw".getBytes(UTF_8), NOT_TEXT);

        JsonNode text = json(run("get", "k", "-o", "json"));
        assertThat(text.path("key").asText()).isEqualTo("k");
        assertThat(text.path("value").asText()).isEqualTo("new");
        assertThat(text.path("create_revision").asText()).isEqualTo("2");
        assertThat(text.path("mod_revision").asText()).isEqualTo("3");
        assertThat(text.path("version").asText()).isEqualTo("2");
        assertThat(text.path("revision").asText()).isEqualTo("4");
        assertThat(text.has("lease")).isFalse();
        assertThat(json(run("get", "raw", "-o", "json")).path("value_base64").asText())
                .isEqualTo("/wAKgA==");
        assertThat(json(run("put", "k", "v", "-o", "JSON")).path("mod_revision").asText())
                .isEqualTo("5");
        assertThat(json(run("del", "k", "-o", "json")).path("revision").asText())
                .isEqualTo("6");
    }

    @Test
    void jsonAndYamlHaveTheFieldsOfNewerNodes() {
        String page = "{\"folders\":[{\"prefix\":\"b/\",\"count\":2,\"color\":\"red\"}],"
                + "\"items\":[{\"age\":7,\"key\":\"a\"},{\"key\":\"c\"}]}";
        node.answering(200, "application/json", page).answering(200, "application/json", page);
        node.answering(200, "application/json", "{\"leases\":[],\"more\":true}");

        assertThat(run("keys", "--delimiter", "/", "-o", "json").text().lines())
                .containsExactly(
                        "{\"age\":7,\"key\":\"a\"}",
                        "{\"prefix\":\"b/\",\"count\":2,\"color\":\"red\"}",
                        "{\"key\":\"c\"}");
        assertThat(run("keys", "-o", "yaml").text()).isEqualTo("age: 7\nkey: a\n---\nkey: c\n");
        assertThat(run("lease", "list", "-o", "json").text()).isEqualTo("{\"leases\":[],\"more\":true}\n");
    }

    @Test
    void yamlHasADocumentForEachResult() {
        put("a", "1");
        put("b", "2");

        assertThat(run("keys", "-o", "yaml").text()).matches("key: a\n(\\w+: .*\n)+---\nkey: b\n(\\w+: .*\n)+");
        assertThat(run("get", "a", "-o", "yaml").text())
                .contains("key: a\n", "value: \"1\"\n", "mod_revision: \"2\"\n");
    }

    @Test
    void sendsRevisionAndConsistency() {
        put("k", "v");

        run("get", "k", "--revision", "7", "--consistency", "stale");
        run("get", "k", "--consistency", "linearizable");

        assertThat(node.requests())
                .containsExactly("GET /api/v1/kv/k?revision=7&consistency=stale", "GET /api/v1/kv/k");
    }

    @Test
    void aMissingKeyHasItsOwnExitCode() {
        for (String command : List.of("get", "del")) {
            CommandLineRun run = run(command, "missing");
            assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
            assertThat(run.output()).isEmpty();
            assertThat(run.errors()).contains("the key does not exist");
        }
    }

    /** Scripts take this exit code for a missing key. */
    @Test
    void aWrongAddressIsNotAMissingKey() {
        node.answering(404, "text/html", "<html>");

        assertThat(run("get", "k").exitCode()).isEqualTo(ExitCode.ERROR);
    }

    @Test
    void aConditionThatDoesNotHoldHasItsOwnExitCode() {
        assertThat(run("put", "k", "1", "--if-absent").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run("put", "k", "2", "--if-absent").exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run("put", "k", "3", "--if-revision", "9").exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run("get", "k").text()).isEqualTo("1");
        assertThat(run("put", "k", "4", "--if-revision", "2").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run("get", "k").text()).isEqualTo("4");
    }

    @Test
    void deletesKey() {
        put("k", "v");

        assertThat(run("del", "k").text()).startsWith("deleted at revision 3");
        assertThat(value("k")).isNull();
    }

    @Test
    void keysAreListedPageByPage() {
        for (int i = 0; i < 2500; i++) {
            put("key%04d".formatted(i), "v");
        }
        put("other", "v");

        List<String> lines = run("keys", "--prefix", "key").text().lines().toList();

        assertThat(lines).hasSize(2500).isSorted().startsWith("key0000").endsWith("key2499");
        assertThat(node.requests()).hasSize(3);
        assertThat(run("keys").text().lines()).hasSize(2501);
    }

    @Test
    void limitAppliesToAllPagesTogether() {
        for (int i = 0; i < 1500; i++) {
            put("key%04d".formatted(i), "v");
        }

        assertThat(run("keys", "--limit", "1200").text().lines()).hasSize(1200);
        assertThat(node.requests().getLast()).contains("limit=200");
    }

    @Test
    void printsEachKeyOnOneLine() {
        put("a\nb", "v");
        put("c\\d", "v");
        put(new byte[] {-1}, "v");

        assertThat(run("keys").text().lines()).containsExactly("a\\nb", "c\\\\d", "\\base64:/w==");
        assertThat(run("keys", "-o", "json").text().lines())
                .map(line -> line.substring(0, line.indexOf(',')))
                .containsExactly("{\"key\":\"a\\nb\"", "{\"key\":\"c\\\\d\"", "{\"key_base64\":\"/w==\"");
    }

    @Test
    void reportsServerThatIsNotANode() {
        node.answering(200, "text/html", "<html>");

        CommandLineRun run = run("keys");

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains(node.url(), "check the address");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            put k v --if-revision -1,                  1, invalid --if-revision -1
            del k --if-revision -1,                    1, invalid --if-revision -1
            put k v --if-revision 1000000000000000000, 1, invalid --if-revision 1
            put k v --if-revision 0,                   4, the condition does not hold
            put k v --if-revision 999999999999999999,  4, the condition does not hold
            """)
    void anImpossibleRevisionIsNamedByItsOption(String line, int exitCode, String message) {
        put("k", "old");

        CommandLineRun run = line("", line);

        assertThat(run.errors()).contains(message);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    @Test
    @Tag("ci")
    void benchMeasuresRestToo() throws Exception {
        String limits = " --warmup 0 --seconds 600 --operations 20 --timeout 300 --clients 4 --keys 50";

        assertThat(json(line("", "bench --target rest --workload mix -o json" + limits))
                        .path("operations")
                        .asLong())
                .isPositive();
        assertThat(node.requests())
                .contains("PUT /api/v1/kv/bench%2F0000000000")
                .anyMatch(request -> request.startsWith("GET /api/v1/kv/bench%2F"));
    }
}
