package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class ExportAndImportTest extends CommandTestBase {
    private static final String TXN = "POST /api/v1/txn";

    @TempDir
    Path files;

    private CommandLineRun piping(String input, String... arguments) {
        return withInput(input.getBytes(UTF_8), arguments);
    }

    private static String lines(int from, int to) {
        StringBuilder lines = new StringBuilder();
        for (int i = from; i < to; i++) {
            lines.append("{\"key\":\"k").append(i).append("\",\"value\":\"v\"}\n");
        }
        return lines.toString();
    }

    @Test
    void exportsPageByPageAndMarksTheEnd() throws Exception {
        put("a\n", "1");
        for (int i = 0; i < 1000; i++) {
            put("a" + i, "v");
        }
        put(new byte[] {'a', -1}, new byte[] {0, -1});
        put("b", "other");
        Path file = files.resolve("x.jsonl");

        assertThat(run("export", "--prefix", "a", file.toString()).exitCode()).isEqualTo(ExitCode.OK);

        assertThat(Files.readAllLines(file))
                .hasSize(1003)
                .startsWith("{\"key\":\"a\\n\",\"value\":\"1\"}")
                .endsWith("{\"key_base64\":\"Yf8=\",\"value_base64\":\"AP8=\"}", "{\"end\":true,\"keys\":1002}");
        assertThat(node.requests().get(1)).isEqualTo("GET /api/v1/kv?prefix=a&limit=1000");
    }

    @Test
    void replacesOnlyAnEmptyFileOrAnExport() throws Exception {
        Path file = Files.createFile(files.resolve("x"));
        for (String key : new String[] {"a", "b"}) {
            put(key, "v".repeat(100));
            assertThat(run("export", file.toString()).exitCode()).isZero();
            assertThat(file).content().contains("{\"key\":\"" + key);
        }

        String secret = "{\"key\":\"the only copy\"}\n";
        Files.writeString(file, secret);
        CommandLineRun refused = run("export", file.toString());

        assertThat(refused.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(refused.errors()).contains("--force");
        assertThat(file).hasContent(secret);
        assertThat(run("export", "--force", file.toString()).exitCode()).isZero();
        assertThat(file).content().endsWith("{\"end\":true,\"keys\":2}\n");
    }

    @Test
    void importsInTransactions() {
        // the key k0 comes twice, so it needs another transaction
        CommandLineRun run = piping(lines(0, 130) + lines(0, 1) + "{\"end\":true}\n", "import", "-");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.text()).startsWith("imported 131 keys");
        assertThat(node.bodies().getFirst())
                .startsWith("{\"compare\":[],\"success\":[{\"put\":{\"key\":\"k0\",\"value\":\"v\"}}")
                .contains("k127")
                .doesNotContain("k128");
    }

    @Test
    void keepsExistingKeysWithIfAbsent() {
        put("k1", "old");

        CommandLineRun run = piping(lines(0, 2), "import", "-", "--if-absent", "--partial");

        assertThat(run.text()).startsWith("imported 1 keys, kept 1 existing ones");
        assertThat(value("k1")).asString(UTF_8).isEqualTo("old");
        assertThat(value("k0")).asString(UTF_8).isEqualTo("v");
    }

    @Test
    void existingKeysCostNoTransactionOfTheirOwn() {
        piping(lines(0, 200), "import", "-", "--partial");

        CommandLineRun run = piping(lines(0, 256), "import", "-", "--if-absent", "--partial");

        assertThat(run.text()).as(run.errors()).startsWith("imported 56 keys, kept 200 existing ones");
        assertThat(node.requests()).hasSize(2 + 3);
    }

    @Test
    void halvesATransactionWhoseExistingValuesAreTooLarge() {
        put("k1", "old");
        node.answeringTo(TXN, 400, "{\"detail\":\"large\",\"code\":\"too_many_keys\",\"outcome\":\"none\"}");

        CommandLineRun run = piping(lines(0, 4), "import", "-", "--if-absent", "--partial");

        assertThat(run.text()).as(run.errors()).startsWith("imported 3 keys, kept 1 existing ones");
    }

    @Test
    void anErrorNamesTheLineToContinueAt() {
        node.answeringTo(TXN, 200, "{\"succeeded\":true}")
                .answeringTo(TXN, 507, "{\"detail\":\"full\",\"code\":\"no_space\",\"outcome\":\"none\"}");

        CommandLineRun failed = piping(lines(0, 200) + "{\"end\":true}", "import", "-");

        assertThat(failed.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(failed.errors()).contains("full", "imported 128 keys; to continue, add --skip 128");

        assertThat(piping(lines(0, 200) + "{\"end\":true}", "import", "-", "--skip", "128")
                        .text())
                .startsWith("imported 72 keys");
    }

    /** A node accepts 1.5 MiB of keys and values, in a request of up to 4 MiB. */
    @Test
    void aTransactionFitsIntoARequest() throws Exception {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 128; i++) {
            lines.append("{\"key\":\"k%d\",\"value\":\"%s\"}\n".formatted(i, "\u4e2d".repeat(6000)));
        }
        lines.append("{\"key\":\"zeros\",\"value\":\"")
                .append("\\u0000".repeat(1 << 20))
                .append("\"}\n");

        assertThat(piping(lines + "{\"end\":true}", "import", "-").text()).startsWith("imported 129 keys");
        assertThat(node.bodies()).allMatch(body -> body.getBytes(UTF_8).length < 3 << 19);
    }

    @Test
    void importsSeveralExportsInARow() {
        String end = "{\"end\":true,\"keys\":1}\n";

        assertThat(piping(lines(0, 1) + end + lines(1, 2) + end, "import", "-").text())
                .startsWith("imported 2 keys");
        assertThat(node.bodies().getFirst()).contains("k0", "k1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"key":"a","value":{"b":1}}                     | "value" is an object
            {"key":"a","value":null}                        | "value" is null
            {"key":1,"value":"b"}                           | "key" is a number
            {"key":"a","value_base64":"?"}                  | "value_base64" is not valid base64
            {"key":"a","value":"b"} {"key":"c","value":"d"} | found two values on one line
            """)
    void rejectsLinesThatAreNotOneKeyAndValue(String line, String cause) {
        CommandLineRun run = piping(line + "\n{\"end\":true}", "import", "-");

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains("line 1: " + cause);
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void anInvalidFileChangesNothing() throws Exception {
        Path file = Files.writeString(files.resolve("late.jsonl"), lines(0, 200) + "{\"key\":\"a\"}\n");

        CommandLineRun run = run("import", file.toString());

        assertThat(run.errors()).contains("late.jsonl, line 201: ", "nothing was imported");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void aDefectInAPipeNamesWhatWasImported() {
        assertThat(piping(lines(0, 200) + "{\"key\":\"a\"}\n", "import", "-").errors())
                .contains("standard input, line 201: ", "imported 128 keys; to continue, add --skip 128");
    }

    @Test
    void writesTheDecodedValuesOfOtherStores() {
        CommandLineRun run = piping("[{\"key\":\"db/port\",\"flags\":0,\"value\":\"NTQzMg==\"}]", "import", "-");

        assertThat(run.text()).isEqualTo("imported 1 keys\n");
        assertThat(node.bodies())
                .containsExactly(
                        "{\"compare\":[],\"success\":[{\"put\":{\"key\":\"db/port\",\"value\":\"5432\"}}],\"failure\":[]}");
    }

    /** Writing a value twice is harmless, so the import continues after an unknown outcome. */
    @Test
    void retriesWhileTheClusterHasNoLeader() {
        node.answeringTo(TXN, 504, "{\"detail\":\"no answer\",\"outcome\":\"unknown\"}");

        assertThat(piping(lines(0, 1) + "{\"end\":true}", "import", "-").text()).startsWith("imported 1 keys");
    }

    @Test
    void rejectsTruncatedAndInvalidFiles() {
        assertThat(piping(lines(0, 1), "import", "-").errors()).contains("is truncated");
        assertThat(piping("{\"key\":\"a\"}\n", "import", "-").errors())
                .contains("line 1: the field \"value\" is missing");
        assertThat(run("import", files.resolve("missing").toString()).exitCode())
                .isEqualTo(ExitCode.ERROR);
    }

    @Test
    void keysWithALeaseAreMarkedAndCanBeSkipped() {
        put("a", "1");
        direct("put lock v --ttl 600");

        CommandLineRun all = run("export");

        CommandLineRun refused = piping(all.text(), "import", "-");
        assertThat(refused.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(refused.errors()).contains("\"lock\" has a lease", "nothing was imported");
        assertThat(piping(all.text(), "import", "-", "--dry-run", "--skip-leased")
                        .text())
                .isEqualTo("a\t1\nwould import 1 keys\n");

        CommandLineRun permanent = piping(run("export", "--skip-leased").text(), "import", "-", "--dry-run");
        assertThat(permanent.text()).isEqualTo("a\t1\nwould import 1 keys\n");
        assertThat(permanent.errors()).isEmpty();
    }
}
