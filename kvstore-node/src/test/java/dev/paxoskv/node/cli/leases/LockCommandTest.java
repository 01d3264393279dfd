package dev.paxoskv.node.cli.leases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.CommandLineProcess;
import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cli.FakeNode;
import dev.paxoskv.node.cli.common.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class LockCommandTest {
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

        CommandLineRun run = CommandLineRun.of(
                "lock", "--endpoints", node.url(), "m", "--", "sh", "-c", "exit $PAXOSKV_LOCK_REVISION");

        assertThat(run.exitCode()).isEqualTo(5);
        assertThat(node.requests()).last().isEqualTo("DELETE /api/v1/leases/1");
    }

    /** Otherwise the next owner of the lock would run at the same time. */
    @Test
    void aSignalEndsTheProgramBeforeTheLockIsReleased() throws Exception {
        Path ended = files.resolve("ended");
        CompletableFuture<Boolean> endedAtRelease = new CompletableFuture<>();
        grant(600);
        node.answeringTo("DELETE /api/v1/leases/1", 200, "{}", () -> endedAtRelease.complete(Files.exists(ended)));
        String program = "trap 'sleep 1; touch " + ended + "; exit' TERM; echo started; while :; do sleep 0.1; done";
        Process command = CommandLineProcess.of("lock", "--endpoints", node.url(), "m", "--", "sh", "-c", program)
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
}
