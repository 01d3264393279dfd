package dev.paxoskv.node.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.data.snapshot.etcd.Exports;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files, the report and the errors of {@code paxoskv snapshot export}. */
class SnapshotExportCommandTest {
    private final LocalKeyValueService store = new LocalKeyValueService();

    @TempDir
    private Path directory;

    private Path out() {
        return directory.resolve("out");
    }

    private Path backup(byte[] content) throws IOException {
        return Files.write(directory.resolve("backup"), content);
    }

    private static CommandLineRun export(Path file, Path to, String... more) {
        Stream<String> fixed =
                Stream.of("snapshot", "export", file.toString(), "--format", "etcd", "--to", to.toString());
        return CommandLineRun.withInput(
                "secret\n".getBytes(UTF_8),
                Stream.concat(fixed, Stream.of(more)).toArray(String[]::new));
    }

    @Test
    void writesTheFileAndNamesWhatIsLost() throws IOException {
        Exports.write(store, Operation.Put.of(Exports.key(1), new byte[] {1}));
        Exports.write(store, new Operation.SetQuota(Exports.key(1), 10, 1_000));
        Exports.write(store, new Operation.AddUser("root", new byte[] {1}));
        Exports.write(store, new Operation.GrantRole("root", "root"));
        Exports.write(store, new Operation.SwitchAuth(true));
        Path backup = backup(Exports.snapshot(store));
        Files.write(directory.resolve("out.part"), new byte[1 << 20]);

        CommandLineRun run = export(backup, out(), "-o", "json");

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        JsonNode json = new ObjectMapper().readTree(run.text());
        assertThat(json.path("revision").asText()).isEqualTo("2");
        assertThat(json.path("sha256").asText())
                .isEqualTo(EtcdSnapshots.check(out()).sha256());
        assertThat(json.path("lost_passwords").toString()).isEqualTo("[\"root\"]");
        assertThat(run.errors()).contains("these users: root.", "--root-password-file", "omitted quotas: 1");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("backup", "out");

        CommandLineRun again = export(backup, out(), "--force", "--root-password-file", "-");
        assertThat(again.exitCode()).as(again.errors()).isEqualTo(ExitCode.OK);
        assertThat(again.errors()).doesNotContain("root");
    }

    @Test
    void invalidInputLeavesTheOutputUnchanged() throws IOException {
        Exports.fill(store, 1, 50);
        byte[] whole = Exports.snapshot(store);
        byte[] damaged = whole.clone();
        damaged[damaged.length / 2]++;
        byte[] wrongChecksum = whole.clone();
        wrongChecksum[whole.length - 1]++;
        Files.writeString(out(), "precious");

        assertRejected(damaged, "damaged", "--force");
        assertRejected(wrongChecksum, "SHA-256", "--force");
        assertRejected(Arrays.copyOf(whole, whole.length / 2), "truncated", "--force");
        assertRejected(EtcdSnapshots.bytes(), "already a snapshot of etcd", "--force");
        assertRejected(whole, "no user root", "--force", "--root-password-file", "-");
        assertRejected(whole, "Use --force");
    }

    private void assertRejected(byte[] input, String cause, String... options) throws IOException {
        CommandLineRun run = export(backup(input), out(), options);
        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains(cause);
        assertThat(out()).hasContent("precious");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("backup", "out");
    }

    @Test
    void rejectsTheInputAsOutputAndAMissingDirectory() throws IOException {
        byte[] whole = Exports.snapshot(store);
        Path backup = backup(whole);

        assertThat(export(backup, directory.resolve("./backup"), "--force").errors())
                .contains("must not be the snapshot itself");
        assertThat(export(backup, directory.resolve("missing/out")).errors())
                .contains("cannot write", "no such file or directory");
        assertThat(backup).hasBinaryContent(whole);
    }
}
