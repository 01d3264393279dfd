package dev.paxoskv.node.main.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes are processes that only sleep. */
class LocalClusterTest {
    @TempDir
    Path directory;

    private LocalCluster cluster;

    @BeforeEach
    void createLauncher() throws Exception {
        Path launcher = Files.writeString(directory.resolve("launcher"), "#!/bin/sh\nexec sleep 1000\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        cluster = new LocalCluster(directory.resolve("data"), () -> launcher);
    }

    @AfterEach
    void stop() {
        cluster.stop();
    }

    private static List<Long> processes(List<LocalNode> nodes) {
        return nodes.stream().map(node -> node.handle().pid()).toList();
    }

    @Test
    void startsOnlyTheNodesThatAreNotRunning() {
        List<LocalNode> first = cluster.start(3, null);
        ProcessHandle killed = first.getFirst().handle();
        killed.destroyForcibly();
        killed.onExit().join();

        List<LocalNode> second = cluster.start(3, null);

        assertThat(processes(second).subList(1, 3)).isEqualTo(processes(first).subList(1, 3));
        assertThat(second.getFirst().handle().isAlive()).isTrue();
        assertThat(processes(cluster.start(3, null))).isEqualTo(processes(second));
        assertThat(cluster.stop()).isEqualTo(3);
        assertThat(second).noneMatch(node -> node.handle().isAlive());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRequestedStopSucceedsOnlyIfThatOfTheNodesDoes(int exitCode) throws IOException {
        Files.writeString(
                directory.resolve("launcher"),
                "#!/bin/sh\ntrap 'exit " + exitCode + "' TERM\necho ready\nwhile sleep 0.1; do :; done\n");
        List<LocalNode> nodes = cluster.start(1, null);
        Await.until(
                "the trap is set",
                Duration.ofMinutes(1),
                () -> nodes.getFirst().log().toFile().length() > 0);

        assertThat(cluster.awaitEnd(nodes, CompletableFuture.completedFuture(null), Console.ofProcess()))
                .isEqualTo(exitCode);
    }

    /** The system keeps a killed process until its parent has noticed, and Java counts it as alive. */
    @Test
    void replacesAKilledNodeBeforeItsParentNotices() throws IOException {
        Process parent = new ProcessBuilder("/bin/sh", "-c", "sleep 1000 & echo $!; exec sleep 1000").start();
        try {
            long id = Long.parseLong(parent.inputReader().readLine());
            ProcessHandle killed = ProcessHandle.of(id).orElseThrow();
            Files.createDirectories(directory.resolve("data"));
            Files.writeString(
                    directory.resolve("data/local.processes"),
                    id + " " + killed.info().startInstant().orElseThrow() + "\n");
            assertThatThrownBy(cluster::requireStopped).hasMessageContaining("already running");
            killed.destroyForcibly();
            while (killed.info().command().isPresent()) {
                Thread.onSpinWait();
            }

            assertThat(processes(cluster.start(1, null))).doesNotContain(id);
        } finally {
            parent.destroyForcibly();
        }
    }

    @Test
    void aCommandInTheForegroundNeedsAStoppedCluster() {
        cluster.requireStopped();
        List<LocalNode> nodes = cluster.start(1, null);

        assertThatThrownBy(cluster::requireStopped).hasMessageContaining("deploy/local/down");
        assertThatThrownBy(() -> cluster.tls(true)).hasMessageContaining("deploy/local/down");

        cluster.stopWith(nodes);
        cluster.requireStopped();
    }

    private LocalNode node(int index, String script) throws IOException {
        Path log = directory.resolve("n" + (index + 1) + ".log");
        Process process = new ProcessBuilder("/bin/sh", "-c", script)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        return new LocalNode(index, process.toHandle(), process, log);
    }

    /** The first node waits for the other nodes, so it is not the reason. */
    @Test
    void reportsTheNodeThatEndedByItself() throws IOException {
        LocalNode waiting = node(0, "exec sleep 300");
        LocalNode broken = node(1, "echo port 3001 is in use; exit 3");

        assertThatThrownBy(() -> cluster.awaitReady(List.of(waiting, broken), null))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll("n2 ended with exit code 3", "port 3001 is in use");
        assertThat(waiting.handle().isAlive()).isFalse();
    }

    @Test
    void aSecureClusterStaysSecure() {
        assertThat(cluster.tls(false)).isNull();

        LocalTls tls = cluster.tls(true);

        assertThat(cluster.tls(false)).isEqualTo(tls).isNotNull();
    }

    @Test
    void onlyANewClusterGetsAnHourOfHistoryAndKeepsIt() throws IOException {
        Files.writeString(directory.resolve("launcher"), "#!/bin/sh\necho ${PAXOSKV_COMPACTION_RETENTION:-default}\n");
        Runnable run = () -> cluster.start(1, null)
                .getFirst()
                .handle()
                .onExit()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();

        run.run();
        run.run();
        Files.delete(directory.resolve("data/retention"));
        run.run();

        assertThat(Files.readAllLines(directory.resolve("data/n1.log"))).containsExactly("1h", "1h", "default");
    }
}
