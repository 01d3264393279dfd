package dev.paxoskv.node.cli.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cli.FakeNode;
import dev.paxoskv.node.cli.common.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for several keys or versions at a time. */
class RangeCommandsTest {
    private static final String TXN = "POST /api/v1/txn";
    private static final String LIST = "GET /api/v1/kv";

    private final FakeNode node = new FakeNode();

    @TempDir
    Path files;

    @AfterEach
    void stop() {
        node.close();
    }

    private CommandLineRun run(String... arguments) {
        return withInput("", arguments);
    }

    private CommandLineRun withInput(String input, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(1, List.of("--endpoints", node.url()));
        return CommandLineRun.withInput(input.getBytes(UTF_8), all.toArray(String[]::new));
    }

    @Test
    void aTransactionComesFromAFileOrStandardInput() throws Exception {
        node.answeringTo(TXN, 200, "{\"succeeded\":true,\"revision\":\"5\",\"results\":[]}");
        node.answeringTo(TXN, 200, "{\"succeeded\":false,\"revision\":\"5\",\"results\":[]}");
        Path file = Files.writeString(files.resolve("txn.json"), "{\"success\":[]}");

        CommandLineRun done = run("txn", file.toString());
        assertThat(done.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(done.text()).startsWith("{\"succeeded\":true");
        assertThat(withInput("{\"failure\":[]}", "txn", "-").exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(node.bodies()).containsExactly("{\"success\":[]}", "{\"failure\":[]}");
        assertThat(run("txn", files.resolve("missing").toString()).exitCode()).isEqualTo(ExitCode.ERROR);
    }

    @Test
    void compactSendsItsRevision() {
        node.answeringTo("POST /api/v1/admin/compactions", 200, "{}");
        assertThat(run("compact", "12").text()).startsWith("compacted at revision 12");
        assertThat(node.bodies()).containsExactly("{\"revision\":\"12\"}");
        assertThat(run("compact", "0").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theHistoryIsPrintedPageByPage() {
        String history = "GET /api/v1/history";
        node.answeringTo(
                history,
                200,
                "{\"items\":[{\"mod_revision\":\"9\",\"deleted\":true},{\"mod_revision\":\"8\",\"value\":\"a\\nb\"}],"
                        + "\"cursor\":\"5\"}");
        node.answeringTo(history, 200, "{\"items\":[{\"mod_revision\":\"5\",\"value_base64\":\"/w==\"}]}");
        assertThat(run("history", "k/1").text().lines())
                .containsExactly("9\t\\deleted", "8\ta\\nb", "5\t\\base64:/w==");
        assertThat(node.requests())
                .containsExactly(history + "?key=k%2F1&limit=1000", history + "?key=k%2F1&limit=1000&cursor=5");
    }

    @Test
    void aPrefixIsPrintedWithItsValues() {
        node.answeringTo(
                LIST,
                200,
                "{\"items\":[{\"key\":\"a/1\",\"value\":\"x\\ty\"},{\"key\":\"a/2\",\"value\":\"\"}],\"cursor\":\"c\"}");
        node.answeringTo(LIST, 200, "{\"items\":[{\"key\":\"a/3\",\"value\":\"z\"}]}");
        assertThat(run("get", "a/", "--prefix", "--revision", "7").text().lines())
                .containsExactly("a/1\tx\\ty", "a/2\t", "a/3\tz");
        assertThat(node.requests().getFirst()).isEqualTo(LIST + "?revision=7&prefix=a%2F&limit=1000");
    }

    @Test
    void deletesAPrefixWithOneRequest() {
        node.answeringTo("DELETE /api/v1/kv", 200, "{\"deleted\":3,\"revision\":\"7\"}");
        assertThat(run("del", "--prefix", "a/").text()).startsWith("deleted 3 keys at revision 7");
        assertThat(node.requests()).containsExactly("DELETE /api/v1/kv?prefix=a%2F");
        assertThat(run("del", "--prefix", "").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("del", "--prefix", "a", "--if-revision", "3").exitCode()).isEqualTo(ExitCode.USAGE);
    }
}
