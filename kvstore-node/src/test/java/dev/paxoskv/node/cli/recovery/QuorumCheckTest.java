package dev.paxoskv.node.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.data.recovery.KeptData;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.PaxosKv;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a recovery and a restore do about the peer port of an old member that gives no answer. */
@Tag("ci")
class QuorumCheckTest {
    private static final String OLD = "00000000000000aa";

    @TempDir
    private Path directory;

    private final ServerSocket port = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    private final String address = "127.0.0.1:" + port.getLocalPort();

    QuorumCheckTest() throws IOException {}

    @BeforeEach
    void createOldMember() throws IOException {
        assertPasses(restore("old") + " --cluster-id " + OLD);
    }

    @AfterEach
    void closePort() throws IOException {
        port.close();
    }

    @Test
    void aRefusedConnectionProvesAStopEvenWithUnusableTlsFiles() throws IOException {
        port.close();

        assertPasses(recover() + " --dry-run");
        assertPasses(restore("new") + " --replaces " + OLD);
        assertPasses(recover() + " --tls-ca " + directory.resolve("missing"));
    }

    @Test
    void aSilentMemberCountsAsStoppedOnlyOnRequest() {
        assertRefused(recover(), "no answer came from " + address, "add --assume-stopped");
        assertPasses(recover() + " --assume-stopped");
    }

    /** The operator's job for a recovery sets this variable. */
    @Test
    void theVariableReplacesTheOptionOnlyWhereItIsNeeded() throws IOException {
        CommandLineRun off = withVariable("false", recover());
        assertThat(off.exitCode()).as(off::errors).isEqualTo(ExitCode.CONFLICT);
        assertThat(off.errors()).contains("no answer came from " + address);

        CommandLineRun on = withVariable("true", recover() + " --dry-run");
        assertThat(on.exitCode()).as(on::errors).isZero();

        port.close();
        CommandLineRun stopped = withVariable("false", recover());
        assertThat(stopped.exitCode()).as(stopped::errors).isZero();
    }

    /** A node can serve with this name, but gRPC rejects it as a target without a lookup. */
    @Test
    void aMemberThatCannotBeAskedCountsAsStoppedOnlyOnRequest() throws IOException {
        String restore = restore("new").replace("127.0.0.1:", "kv_1.invalid:") + " --replaces " + OLD;

        assertRefused(restore, "cannot check", "invalid address kv_1.invalid:", "add --assume-stopped");
        assertPasses(restore + " --assume-stopped");
    }

    @Test
    void aPortThatRejectsMustBeNamed() throws IOException {
        Thread.startVirtualThread(this::rejectAll);

        for (String command : List.of(recover() + " --dry-run", restore("new") + " --replaces " + OLD, recover())) {
            assertRefused(command + " --assume-stopped", "--tls-cert", "add --stopped-member " + address);
            assertPasses(command + " --stopped-member " + address);
        }
    }

    @Test
    void onlyADeclaredCopyNeedsNoCheck() {
        Thread.startVirtualThread(this::rejectAll);

        assertRefused(recover() + " --tls-ca " + directory.resolve("missing"), "The TLS files are unusable");
        assertPasses(recover() + " --replaces none");
    }

    private void rejectAll() {
        try {
            while (true) {
                port.accept().close();
            }
        } catch (IOException _) {
            // the test has closed the port
        }
    }

    private String recover() {
        return "recover --data-dir " + directory.resolve("old") + " --acknowledge-data-loss " + OLD;
    }

    private String restore(String data) throws IOException {
        return "snapshot restore " + EtcdSnapshots.in(directory) + " --data-dir " + directory.resolve(data)
                + " --name n1 --peer " + address + " --http " + address + " --grpc " + address;
    }

    private static CommandLineRun withVariable(String value, String line) {
        String[] words = line.split(" ", -1);
        Stream<String> java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path", ""),
                PaxosKv.class.getName());
        ProcessBuilder command = NativeExecutable.isSelected()
                ? NativeExecutable.command(words)
                : new ProcessBuilder(Stream.concat(java, Stream.of(words)).toList());
        command.environment().put("PAXOSKV_ASSUME_STOPPED", value);
        return CommandLineRun.ofProcess(command, new byte[0]);
    }

    private void assertRefused(String line, String... advice) {
        CommandLineRun run = CommandLineRun.of(line.split(" ", -1));
        assertThat(run.exitCode()).as(run::errors).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("Nothing was changed").contains(advice);
        assertThat(KeptData.in(directory.resolve("old"))).isEmpty();
    }

    private static void assertPasses(String line) {
        CommandLineRun run = CommandLineRun.of(line.split(" ", -1));
        assertThat(run.exitCode()).as(run::errors).isZero();
    }
}
