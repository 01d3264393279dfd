package dev.paxoskv.node.cli.leases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineProcess;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.main.PaxosKv;
import dev.paxoskv.node.server.api.rest.request.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParseResult;

@Timeout(300)
@Tag("ci")
class LockCommandTest {
    private static final String REVOKED = "{\"revision\":\"6\"}";

    private final FakeNode node = new FakeNode();

    @TempDir
    Path files;

    @AfterEach
    void stop() {
        node.close();
    }

    private void grant(int ttl) {
        node.answeringTo("POST /api/v1/leases", 201, "{\"id\":\"1\",\"ttl\":\"" + ttl + "\"}");
        node.answeringTo("POST /api/v1/locks/m", 200, "{\"key\":\"m/1\",\"revision\":\"5\"}");
    }

    @Test
    void exitsWithTheCodeOfTheProgramAndReleasesTheLock() {
        grant(60);
        node.answeringTo("DELETE /api/v1/leases/1", 200, REVOKED);

        CommandLineRun run = CommandLineRun.of(
                "lock", "--endpoints", node.url(), "m", "--", "sh", "-c", "exit $PAXOSKV_LOCK_REVISION");

        assertThat(run.exitCode()).isEqualTo(5);
        assertThat(node.requests()).contains("DELETE /api/v1/leases/1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "m true delete shop --context staging",
                "m true sync --timeout 30 a b",
                "m true --user true",
                "m true checkout -- file",
                "m true --wait 1 -- a",
                "m true -h"
            })
    void takesNoArgumentFromItsProgram(String arguments) {
        CommandLineRun run = CommandLineRun.of(("lock --endpoints " + node.url() + " " + arguments).split(" ", -1));

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("after '--'");
        assertThat(node.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"--wait 1m, a -9 b", "--, --timeout 30 -- a -h"})
    void passesAllArgumentsToItsProgram(String options, String arguments) throws IOException {
        grant(600);
        node.answeringTo("DELETE /api/v1/leases/1", 200, REVOKED);
        Path script = Files.writeString(files.resolve("script"), "echo \"$*\" >\"$0.ran\"");
        String line = "lock --endpoints %s m %s sh %s %s".formatted(node.url(), options, script, arguments);

        assertThat(CommandLineRun.of(line.split(" ", -1)).exitCode()).isZero();
        assertThat(files.resolve("script.ran")).hasContent(arguments);
    }

    @ParameterizedTest
    @CsvSource({"lock m, true", "lock m --wait-for-background, true", "lock m --no-wait-for-background, false"})
    void holdsTheLockForBackgroundProcessesUnlessToldOtherwise(String line, boolean waits) {
        Console unused = new Console(InputStream.nullInputStream(), System.out, System.err);
        ParseResult lock =
                PaxosKv.commandLine(unused).parseArgs(line.split(" ", -1)).subcommand();

        assertThat(lock.commandSpec().findOption("--wait-for-background").<Boolean>getValue())
                .isEqualTo(waits);
    }

    /** Otherwise the next owner of the lock would run at the same time. */
    @ParameterizedTest
    @ValueSource(strings = {"eval \"$0\"", "sh -c \"$0\"; echo next step"})
    void aSignalEndsTheJobBeforeTheLockIsReleased(String script) throws Exception {
        Path ended = files.resolve("ended");
        CompletableFuture<Boolean> endedAtRelease = new CompletableFuture<>();
        grant(600);
        node.answeringTo("DELETE /api/v1/leases/1", 200, REVOKED, () -> endedAtRelease.complete(Files.exists(ended)));
        String program = "trap 'sleep 1; touch " + ended + "; exit' TERM; echo started; while :; do sleep 0.1; done";
        Process command = CommandLineProcess.of(
                        "lock", "--endpoints", node.url(), "m", "--", "sh", "-c", script, program)
                .start();
        assertThat(command.inputReader().readLine()).isEqualTo("started");

        command.toHandle().destroy(); // the process itself would close its streams

        assertThat(endedAtRelease.get()).isTrue();
        assertThat(command.errorReader().readAllAsString()).doesNotContain("report it");
    }

    /** The cluster deletes the lease at the same time, even if no renewal gets a response. */
    @Test
    void stopsTheProgramWhenTheLeaseIsOver() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        grant(1);
        node.answeringTo("POST /api/v1/leases/1/keepalive", 200, "{}", end::join);

        CommandLineRun run =
                CommandLineRun.of("lock", "--endpoints", node.url(), "--timeout", "600", "m", "--", "sleep", "1000");
        end.complete(null);

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.errors()).contains("lease 1 expired");
    }

    @Test
    void namesAnOrdinaryKeyThatBlocksTheLock() {
        String blocked = "{\"code\":\"locked\",\"detail\":\""
                + Problem.lockedByKey("m/a").detail() + "\"}";
        node.answeringTo("POST /api/v1/locks/m", 409, blocked).answeringTo("POST /api/v1/locks/m", 409, blocked);
        grant(600);
        node.answeringTo("DELETE /api/v1/leases/1", 200, REVOKED);

        CommandLineRun run = CommandLineRun.of("lock", "--endpoints", node.url(), "m", "true");

        assertThat(run.errors()).containsOnlyOnce("warning: the key m/a blocks the lock");
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void stopsTheProgramWhenTheKeyIsDeleted() {
        grant(600);
        node.answeringTo("POST /api/v1/txn", 200, "{\"revision\":\"6\",\"results\":[{\"items\":[]}]}");
        node.answeringTo("DELETE /api/v1/leases/1", 200, REVOKED);

        CommandLineRun run = CommandLineRun.of("lock", "--endpoints", node.url(), "m", "sleep", "1000");

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.errors()).contains("has lost its lock");
    }

    @Test
    void aCandidateCannotFakeALine() {
        node.answeringTo(
                "GET /api/v1/kv", 200, "{\"revision\":\"6\",\"items\":[{\"key\":\"m/1\",\"value\":\"a\\nb\"}]}");
        for (int i = 0; i < 100; i++) {
            node.answeringTo("GET /api/v1/kv", 403, "{}").answeringTo("GET /api/v1/watch", 403, "{}");
        }

        CommandLineRun run = CommandLineRun.of("elect", "--endpoints", node.url(), "m", "--listen");

        assertThat(run.text()).isEqualTo("a\\nb\n");
        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
    }

    @Test
    void aLimitedWaitRunsTheProgramOnlyIfTheLockIsFree() {
        Path ran = files.resolve("ran");
        String[] command = {"lock", "--endpoints", node.url(), "m", "--wait", "0", "--", "touch", ran.toString()};
        node.answeringTo("POST /api/v1/locks/m", 409, "{\"code\":\"locked\",\"detail\":\"held\"}");
        for (int run = 0; run < 2; run++) {
            grant(600);
            node.answeringTo("DELETE /api/v1/leases/1", 200, REVOKED);
        }

        assertThat(CommandLineRun.of(command).exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(ran).doesNotExist();
        assertThat(node.requests()).contains("DELETE /api/v1/leases/1");
        assertThat(CommandLineRun.of(command).exitCode()).isZero();
        assertThat(ran).exists();
    }
}
