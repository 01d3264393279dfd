package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.command.Operation;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code paxoskv apply} against the REST API. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class ApplyCommandTest extends HttpTestBase {
    private static final String ROLLBACK = "to roll back, run: paxoskv ";

    @TempDir
    Path directory;

    private static CommandLineRun answering(String input, String command) {
        return CommandLineRun.withInput(
                input.getBytes(UTF_8), (command + " --endpoints " + serverUrl()).split(" ", -1));
    }

    private static CommandLineRun exits(int code, String command) {
        CommandLineRun run = answering("", command);
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(code);
        return run;
    }

    private static String done(String command) {
        return exits(ExitCode.OK, command).text();
    }

    private String apply(String yaml) throws IOException {
        return "apply " + Files.writeString(directory.resolve("app.yaml"), yaml) + " --prefix app";
    }

    private String applyMany(int keys) throws IOException {
        return apply(
                IntStream.range(0, keys).mapToObj("k%03d: new\n"::formatted).collect(Collectors.joining()));
    }

    /** Runs the printed commands as they are, and returns their number. */
    private static int rollBack(String output) {
        List<String> commands =
                output.lines().filter(line -> line.startsWith(ROLLBACK)).toList();
        for (String line : commands) {
            CommandLineRun run = CommandLineRun.of((line.substring(ROLLBACK.length()) + " --yes").split(" ", -1));
            assertThat(run.exitCode()).as(run.errors()).isZero();
        }
        return commands.size();
    }

    /** Runs a task once, before the first write that finds the store at this revision. */
    private void atRevision(long revision, Runnable task) {
        AtomicBoolean isDue = new AtomicBoolean(true);
        store.beforeWrites(() -> {
            if (store.applied().revision() == revision && isDue.getAndSet(false)) {
                task.run();
            }
        });
    }

    @Test
    void writesOnlyWhatDiffersInOneRevisionAndRollsItBack() throws IOException {
        put("app/same", "007");
        put("app/mode", "slow");
        put("app/old", "x");
        put("apple/pie", "x");
        String before = done("export");

        String output = done(apply("same: 007\nmode: fast\ndb:\n  port: 1.10\n") + " --prune --yes");

        assertThat(output).isEqualTo("""
                create\tapp/db/port
                change\tapp/mode
                delete\tapp/old
                app/ at revision 5: 1 to create, 1 to change, 1 to delete
                applied 3 keys
                to roll back, run: paxoskv revert --undo 6 --prefix app/ --endpoints %s
                """.formatted(serverUrl()));
        assertThat(done("history app/same")).isEqualTo("2\t007\n");
        assertThat(done("get app/db/port")).isEqualTo("1.10");
        assertThat(rollBack(output)).isOne();
        assertThat(done("export")).isEqualTo(before);
    }

    @Test
    void changesNothingWithoutAYes() throws IOException {
        String apply = apply("a: 1");

        assertThat(exits(ExitCode.ERROR, apply).errors()).contains("add --yes");
        assertThat(done(apply + " --dry-run --yes")).contains("1 to create");
        assertThat(answering("a: 1", "apply - --format yaml --prefix app").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(store.applied().revision()).isOne();

        assertThat(answering("y\n", apply).text()).contains("applied 1 keys");
        assertThat(answering("a: 2", "apply - --format yaml --prefix app --yes").text())
                .contains("applied 1 keys");
        assertThat(done(apply("a: 2"))).isEqualTo("app/ at revision 3: 0 to create, 0 to change, 0 to delete\n");
    }

    @Test
    void deletesOnlyWithPruneAndNeverALeasedKey() throws IOException {
        store.write(new Operation.GrantLease(7, 600)).join();
        done("put app/lock me --lease 0000000000000007");
        put("app/old", "x");

        assertThat(done(apply("a: 1") + " --yes")).contains("keep\tapp/old", "2 to keep (see --prune)");
        assertThat(exits(ExitCode.CONFLICT, apply("a: 2\nlock: me") + " --yes").text())
                .contains("leased\tapp/lock");
        assertThat(exits(ExitCode.ERROR, apply("# none") + " --prune --yes").errors())
                .contains("--allow-empty");
        assertThat(done("get app/a")).isEqualTo("1");

        assertThat(done(apply("") + " --prune --yes --allow-empty")).contains("2 to delete, 1 with a lease to keep");
        assertThat(done("keys")).isEqualTo("app/lock\n");
        done(apply("") + " --prune --check --allow-empty");
    }

    @Test
    void takesAllKeysOnlyIfToldSo() {
        assertThat(answering("{\"a\": 1}", "apply - --yes --prefix=").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(answering("{\"a\": 1}", "apply - --yes --all").text())
                .contains("create\ta\n", "revert --undo 2 --endpoints");
    }

    @Test
    void showsValuesOnlyOnRequest() throws IOException {
        put("app/a", "old-secret");
        put("app/b", "1\n2\n");
        String apply = apply("a: new-secret\nb: \"1\\n\\e3\\n\"") + " --dry-run";

        for (String format : List.of("", " -o json", " -o yaml")) {
            CommandLineRun run = exits(ExitCode.OK, apply + format);
            assertThat(run.text() + run.errors()).contains("app/a").doesNotContain("-secret");
        }
        assertThat(done(apply + " --values"))
                .contains("change\tapp/a\n    -old-secret\n    +new-secret\n", "     1\n    -2\n    +\\u001b3\n");
        assertThat(done(apply + " --values -o json")).contains("\"old_value\":\"old-secret\",\"value\":\"new-secret\"");
    }

    @Test
    void anAtomicPlanWritesNothingAfterAnotherChange() throws IOException {
        atRevision(1, () -> put("app/k127", "theirs"));

        assertThat(exits(ExitCode.CONFLICT, applyMany(128) + " --yes").errors())
                .contains("the plan is atomic", "nothing was changed, because a key changed after the plan");
        assertThat(done("keys")).isEqualTo("app/k127\n");
    }

    @Test
    void aDryRunWarnsOfAValueThatADefaultClusterRefuses() throws IOException {
        Path source = Files.createDirectory(directory.resolve("source"));
        String command = "apply " + source + " --prefix app --dry-run";

        Files.write(source.resolve("large"), new byte[1_500_000]);
        assertThat(exits(ExitCode.OK, command).errors()).doesNotContain("warning");

        Files.write(source.resolve("large"), new byte[1_600_000]);
        assertThat(exits(ExitCode.OK, command).errors()).contains("warning: values of 1.5 MiB or more: 1");
    }

    @Test
    void aLargePlanLeavesAndNeverUndoesTheWritesOfOthers() throws IOException {
        atRevision(2, () -> {
            put("app/k200", "theirs");
            put("app/other", "theirs");
            atRevision(5, () -> put("elsewhere", "theirs"));
        });

        CommandLineRun run = exits(ExitCode.CONFLICT, applyMany(300) + " --yes");

        assertThat(run.errors()).contains("the plan is not atomic");
        assertThat(run.text())
                .contains("left\tapp/k200", "applied 299 keys, left 1 alone", "--undo 5..7 ", "--undo 2 ");
        assertThat(rollBack(run.text())).isEqualTo(2);
        assertThat(done("keys").lines()).containsExactly("app/k200", "app/other", "elsewhere");
    }

    @Test
    void aResumedPlanRollsBackAsAWhole() throws IOException {
        done("quota set app/ --max-keys 200");
        CommandLineRun first = answering("", applyMany(300) + " --yes --work-dir " + directory);
        Matcher resume = Pattern.compile("to continue, run: paxoskv (apply --resume (\\S+))")
                .matcher(first.errors());
        assertThat(resume.find()).as(first.errors()).isTrue();
        assertThat(first.errors()).contains("128 of 300 keys are done", "run: paxoskv revert --undo 2 ");

        done("quota set app/ --max-keys 300");
        String output = done(resume.group(1));

        assertThat(output).contains("applied 300 keys", "--undo 2..4 ");
        assertThat(Path.of(resume.group(2))).doesNotExist();
        assertThat(rollBack(output)).isOne();
        assertThat(done("keys")).isEmpty();
    }

    @Test
    void theRollbackIncludesATransactionWhoseAnswerWasLost() throws IOException {
        atRevision(2, () -> {
            store.failWith(RequestException.Kind.UNKNOWN);
            atRevision(3, () -> store.failWith(null));
        });

        assertThat(rollBack(done(applyMany(300) + " --yes"))).isOne();
        assertThat(done("keys")).isEmpty();
    }

    @Test
    void refusesWhatTheClusterWouldRejectBeforeAnyWrite() throws IOException {
        assertThat(exits(ExitCode.CONFLICT, applyMany(129) + " --yes --atomic").errors())
                .contains("max-txn-ops");
        Path files = Files.createDirectory(directory.resolve("files"));
        Files.writeString(files.resolve("a"), "x".repeat(1 << 20));
        Files.writeString(files.resolve("b"), "x".repeat(2 << 20));

        assertThat(exits(ExitCode.ERROR, "apply " + files + " --prefix app --yes")
                        .errors())
                .contains("nothing was changed", "\"app/b\" is too large");
        assertThat(store.applied().revision()).isOne();

        Files.writeString(files.resolve("b"), "x".repeat(1 << 20));
        assertThat(done("apply " + files + " --prefix app --yes")).contains("applied 2 keys");
    }

    private static void addUsers() {
        json(jsonRequest().body("{\"name\":\"root\",\"password\":\"secret\"}").post("/api/v1/auth/users"));
        json(jsonRequest().body("{\"name\":\"ci\",\"password\":\"wonder\"}").post("/api/v1/auth/users"));
        json(jsonRequest().body("{\"name\":\"app\"}").post("/api/v1/auth/roles"));
        json(jsonRequest().put("/api/v1/auth/users/root/roles/root"));
        json(jsonRequest().put("/api/v1/auth/roles/app/permissions?access=read&prefix=app/"));
        json(jsonRequest().put("/api/v1/auth/roles/app/permissions?access=write&start=app/k000&end=app/k200"));
        json(jsonRequest().put("/api/v1/auth/users/ci/roles/app"));
        json(jsonRequest().post("/api/v1/auth/enable"));
    }

    @Test
    void checksAllPermissionsFirst() throws IOException {
        addUsers();

        done(applyMany(201) + " --dry-run --user ci:wonder");
        assertThat(exits(ExitCode.ERROR, applyMany(201) + " --yes --user ci:wonder")
                        .errors())
                .contains("nothing was changed", "HTTP 403");
        assertThat(store.applied().revision()).isOne();

        CommandLineRun run = exits(ExitCode.OK, applyMany(200) + " --yes --user ci:wonder");
        assertThat(run.text()).contains("applied 200 keys").endsWith(" --user ci\n");
        assertThat(run.text() + run.errors()).doesNotContain("wonder");
    }

    @Test
    void checkNamesEachDriftedKeyWithItsAuthor() throws IOException {
        addUsers();
        String apply = applyMany(3) + " --prune";
        done(apply + " --yes --user ci:wonder");
        done(apply + " --check --user ci:wonder");
        done("put app/k000 manual --user ci:wonder");
        done("del app/k001 --user root:secret");
        done("put app/new manual --user root:secret");

        assertThat(exits(ExitCode.CONFLICT, apply + " --check --yes --user root:secret")
                        .text())
                .startsWith("change\tapp/k000\tci\ncreate\tapp/k001\troot\ndelete\tapp/new\troot\n");
        assertThat(exits(ExitCode.CONFLICT, apply + " --check --user ci:wonder").text())
                .startsWith("change\tapp/k000\tci\ncreate\tapp/k001\t\\hidden\n");
        assertThat(store.applied().revision()).isEqualTo(5);
    }

    @Test
    void quotesThePrefixOfTheRollback() {
        assertThat(answering("{\"a\": 1}", "apply - --yes --prefix=-it's$(x)").text())
                .contains("revert --undo 2 --prefix='-it'\\''s$(x)/' --endpoints");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.yaml",
                "a.properties",
                "a.json",
                "a.json --format json",
                "a --format directory",
                "a/ --format directory"
            })
    void appliesWhatExportWrites(String target) {
        put("app/a b", "007");
        put("app/db/cert", "x\ny\n");
        String before = done("export");
        store.write(new Operation.GrantLease(7, 600)).join();
        done("put app/lock me --lease 0000000000000007");
        String path = directory + "/" + target;
        done("export --prefix app " + path);
        done("del --prefix app/");

        done("apply --yes --prefix app " + path.split(" ", 2)[0]);

        assertThat(done("export")).isEqualTo(before);
    }
}
