package dev.paxoskv.node.cli.leases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class JobTest {
    private static final String WORKER = "sh -c 'echo $$ >new; mv new pid; exec sleep 300'";
    private static final String THEN_EXIT = " & until [ -e pid ]; do sleep 0.01; done; exit 7";

    @TempDir
    Path directory;

    private Job start(String script) throws IOException {
        return start(script, true);
    }

    private Job start(String script, boolean awaitsBackground) throws IOException {
        Job job = new Job(
                new ProcessBuilder("sh", "-c", script).directory(directory.toFile()), awaitsBackground, _ -> {});
        Await.until("the worker runs", Duration.ofMinutes(1), () -> Files.exists(directory.resolve("pid")));
        return job;
    }

    /** A zombie has no command. */
    private Optional<ProcessHandle> worker() throws IOException {
        return ProcessHandle.of(Long.parseLong(
                        Files.readString(directory.resolve("pid")).strip()))
                .filter(process -> process.info().command().isPresent());
    }

    @AfterEach
    void stop() throws IOException {
        worker().ifPresent(ProcessHandle::destroyForcibly);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                WORKER,
                "env -i " + WORKER,
                "(" + WORKER + " &); sleep 300",
                "(setsid " + WORKER + " &); sleep 300"
            })
    void stoppingEndsChildrenOrphansAndDaemons(String script) throws IOException {
        start(script + "; touch next").stop();

        assertThat(worker()).isEmpty();
        assertThat(directory.resolve("next")).doesNotExist();
    }

    @Test
    void aProgramThatHandlesTheSignalCanLetItsChildFinish() throws Exception {
        Job job = start("trap 'sleep 0.1; touch asked; wait $!; exit $?' TERM; "
                + WORKER.replace("exec sleep 300", "until [ -e asked ]; do sleep 0.01; done; exit 7")
                + " & wait");

        job.stop();

        assertThat(job.await()).isEqualTo(7);
    }

    @Test
    void stoppingReachesAChildForWhichTheProgramKeepsWaiting() throws IOException {
        start("trap exit TERM; " + WORKER + "; true").stop();

        assertThat(worker()).isEmpty();
    }

    @Test
    void aLossKillsWhatIgnoresTheSignal() throws Exception {
        Job job = start("trap '' TERM; " + WORKER + "; true");

        job.kill(Duration.ofMillis(100));

        assertThat(worker()).isEmpty();
        assertThat(job.await()).isEqualTo(128 + 9);
    }

    @Test
    void waitsForBackgroundWork() throws Exception {
        assertThat(start(WORKER.replace("exec sleep 300", "while [ -d /proc/$PPID ]; do :; done; sleep 0.3; touch done")
                                + THEN_EXIT)
                        .await())
                .isEqualTo(7);
        assertThat(directory.resolve("done")).exists();
        assertThat(worker()).isEmpty();
    }

    @Test
    void withoutWaitingAServerInTheBackgroundDoesNotKeepTheLock() throws Exception {
        assertThat(start(WORKER + THEN_EXIT, false).await()).isEqualTo(7);
        assertThat(worker()).isPresent();
    }

    @Test
    void aProgramMayLeaveADaemon() throws Exception {
        assertThat(start("setsid " + WORKER + THEN_EXIT).await()).isEqualTo(7);
        assertThat(worker()).isPresent();
    }
}
