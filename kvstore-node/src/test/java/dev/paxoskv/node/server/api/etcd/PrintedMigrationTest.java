package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.main.CommandLineRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that a node prints on a data directory of the real etcd. Skipped if that is not installed. */
@Tag("full")
@Timeout(300)
class PrintedMigrationTest {
    @TempDir
    private Path directory;

    @Test
    void keepsWritesThatAreOnlyInTheLogOfEtcd() throws Exception {
        Optional<Path> binary = EtcdProcess.binary().filter(etcd -> Files.isExecutable(etcd.resolveSibling("etcdctl")));
        assumeTrue(binary.isPresent(), "skipped: etcd and etcdctl are not installed");
        Path program = binary.orElseThrow();
        try (EtcdProcess etcd = new EtcdProcess(program, directory, "--backend-batch-interval=1h")) {
            run("etcdctl --endpoints=127.0.0.1:2379 put last write", program, etcd);
        }
        assertThat(EtcdSnapshots.check(directory.resolve("etcd/member/snap/db")).revision())
                .isOne();

        String advice = CommandLineRun.of(
                        "log", "dump", directory.resolve("etcd").toString())
                .errors();
        try (EtcdProcess etcd = new EtcdProcess(program, directory)) {
            for (String line :
                    advice.lines().filter(each -> each.startsWith("  ")).toList()) {
                run(line.strip(), program, etcd);
            }
        }

        try (NodeStorage migrated = StorageEngines.named(StorageEngines.DEFAULT)
                .open(directory.resolve("etcd-paxoskv"), StorageOptions.defaults())) {
            assertThat(Objects.requireNonNull(migrated.state().get("last".getBytes(UTF_8)))
                            .value())
                    .asString(UTF_8)
                    .isEqualTo("write");
        }
    }

    private void run(String line, Path program, EtcdProcess etcd) throws Exception {
        String[] words = line.replace(":2379", ":" + etcd.port)
                .replace("etcd.db", directory.resolve("etcd.db").toString())
                .split(" ", -1);
        if (words[0].equals("paxoskv")) {
            CommandLineRun run = CommandLineRun.of(Arrays.copyOfRange(words, 1, words.length));
            assertThat(run.exitCode()).as(run.errors()).isZero();
            return;
        }
        words[0] = program.resolveSibling(words[0]).toString();
        ProcessBuilder command = new ProcessBuilder(words).redirectErrorStream(true);
        command.environment().putAll(Map.of("ETCDCTL_COMMAND_TIMEOUT", "2m", "ETCDCTL_DIAL_TIMEOUT", "2m"));
        Process process = command.start();
        String output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output).isZero();
    }
}
