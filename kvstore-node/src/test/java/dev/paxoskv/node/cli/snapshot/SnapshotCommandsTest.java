package dev.paxoskv.node.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.data.codec.StandingCodec;
import dev.paxoskv.node.data.recovery.KeptData;
import dev.paxoskv.node.data.snapshot.Rope;
import dev.paxoskv.node.data.snapshot.SnapshotStream;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.data.storage.HistoryFile;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.paxos.formation.JournalMark;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.SnapshotHandle;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.tools.backup.archive.Gzip;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code paxoskv snapshot} and {@code paxoskv recover} with files, directories and a fake node. */
@Tag("ci")
class SnapshotCommandsTest {
    private static final String BINARY = "application/octet-stream";
    private static final int KEYS = 2_000;

    private static final String CLUSTER = LocalKeyValueService.CLUSTER.toString();

    @TempDir
    private Path directory;

    private final byte[] snapshot = snapshot();
    private final FakeNode node = new FakeNode();

    private static byte[] snapshot() {
        LocalKeyValueService store = new LocalKeyValueService();
        store.listAt("member.invalid:3000"); // a restore asks the members of a cluster that it replaces
        for (int i = 0; i < KEYS; i++) {
            store.write(Put.of(key(i), ("value of " + i).repeat(30).getBytes(UTF_8)))
                    .join();
        }
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (SnapshotHandle handle = store.snapshot().join()) {
            SnapshotStream stream = new SnapshotStream(handle);
            for (Rope part = stream.next(); part != null; part = stream.next()) {
                file.writeBytes(part.toArray());
            }
        }
        return file.toByteArray();
    }

    private static byte[] key(int number) {
        return ("key-" + number).getBytes(UTF_8);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void saveWritesTheFile() throws IOException {
        node.answering(200, BINARY, snapshot);
        CommandLineRun run = save("backup");
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        assertThat(Gzip.unpack(directory.resolve("backup"))).isEqualTo(snapshot);
        assertThat(run.text()).contains(CLUSTER).contains("2001");
        assertThat(run.errors()).as("progress without a terminal").isEmpty();
        assertThat(names()).containsExactly("backup");
        assertThat(node.requests()).containsExactly("GET /api/v1/admin/snapshot?max_format=3");
    }

    @Test
    void saveAsksOnlyForAFormatThatNodesWrite() throws IOException {
        node.answering(200, BINARY, snapshot);
        assertThat(save("backup", "--max-format=1").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(save("backup", "--max-format=4").errors()).contains("--max-format must be 2 or 3");
        assertThat(names()).isEmpty();
        assertThat(save("backup", "--max-format=2").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(node.requests()).containsExactly("GET /api/v1/admin/snapshot?max_format=2");
    }

    @Test
    void saveOverwritesFilesOnlyWithForce() throws IOException {
        Files.writeString(directory.resolve("backup"), "precious");
        CommandLineRun run = save("backup");
        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains("--force");
        assertThat(directory.resolve("backup")).hasContent("precious");
        assertThat(node.requests()).isEmpty();
        node.answering(200, BINARY, snapshot);
        assertThat(save("backup", "--force").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(Gzip.unpack(directory.resolve("backup"))).isEqualTo(snapshot);
    }

    @Test
    void saveDeletesIncompleteFiles() throws IOException {
        byte[] damaged = snapshot.clone();
        damaged[damaged.length / 2]++;
        node.answering(200, BINARY, damaged);
        CommandLineRun run = save("backup");
        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.errors()).contains("damaged");
        node.answering(200, BINARY, Arrays.copyOf(snapshot, snapshot.length / 2));
        assertThat(save("backup").errors()).contains("truncated");
        node.answeringProblem(503, "{\"detail\":\"no leader is known\"}");
        assertThat(save("backup").errors()).contains("no leader is known (HTTP 503)");
        assertThat(names()).isEmpty();
    }

    @Test
    void saveTriesTheNextEndpoint() throws IOException {
        try (FakeNode other = new FakeNode()) {
            node.answering(200, BINARY, Arrays.copyOf(snapshot, snapshot.length / 3));
            other.answering(200, BINARY, snapshot);
            CommandLineRun run = CommandLineRun.of(
                    "snapshot",
                    "save",
                    directory.resolve("backup").toString(),
                    "--endpoints",
                    "http://localhost:1," + node.url() + "," + other.url());
            assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
            assertThat(Gzip.unpack(directory.resolve("backup"))).isEqualTo(snapshot);
        }
    }

    @Test
    void saveTriesAgainAfterABrokenConnection() {
        node.answering(0, BINARY, "").answering(200, BINARY, snapshot);
        assertThat(save("backup").errors()).contains("starting attempt 2");
        assertThat(Gzip.unpack(directory.resolve("backup"))).isEqualTo(snapshot);
    }

    @Test
    void saveCreatesDirectoriesVerifiesAndWritesAResultFile() throws IOException {
        node.answering(200, BINARY, snapshot);
        Path result = directory.resolve("result");
        CommandLineRun run = save("daily/deep/backup", "--parents", "--verify", "--result-file", result.toString());
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        assertThat(Gzip.unpack(directory.resolve("daily/deep/backup"))).isEqualTo(snapshot);
        JsonNode told = new ObjectMapper().readTree(Files.readString(result));
        assertThat(told.path("revision").asText()).isEqualTo(Integer.toString(KEYS + 1));
        assertThat(told.path("sha256").asText()).hasSize(64);
        assertThat(told.path("format_version").asInt()).isEqualTo(3);
        assertThat(Files.size(result))
                .as("maximum size of a pod's termination message")
                .isLessThan(4096);
    }

    @Test
    void saveReportsMissingDirectory() throws IOException {
        node.answering(200, BINARY, snapshot);
        CommandLineRun run = save("daily/backup");
        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains("cannot write").contains("daily");
        assertThat(names()).isEmpty();
    }

    @Test
    void deleteRemovesOnlySnapshotsAndIncompleteFiles() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        Files.write(directory.resolve("backup.part"), Arrays.copyOf(snapshot, 10));
        CommandLineRun run = CommandLineRun.of("snapshot", "delete", file.toString());
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        assertThat(run.text()).contains(CLUSTER);
        assertThat(names()).isEmpty();
        assertThat(CommandLineRun.of("snapshot", "delete", file.toString()).exitCode())
                .isEqualTo(ExitCode.OK);
        Path other = Files.writeString(directory.resolve("letter"), "precious, and longer than the head of a frame");
        CommandLineRun rejected = CommandLineRun.of("snapshot", "delete", other.toString());
        assertThat(rejected.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(rejected.errors()).contains("not a snapshot of PaxosKV");
        assertThat(names()).containsExactly("letter");
    }

    @Test
    void statusDescribesTheSnapshot() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        CommandLineRun table = CommandLineRun.of("snapshot", "status", file.toString());
        assertThat(table.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(table.text().lines().toList().getFirst()).startsWith("CLUSTER");
        assertThat(table.errors()).as("progress without a terminal").isEmpty();
        JsonNode json = json(CommandLineRun.of("snapshot", "status", file.toString(), "-o", "json"));
        assertThat(json.path("cluster_id").asText()).isEqualTo(CLUSTER);
        assertThat(json.path("revision").asText()).isEqualTo(Integer.toString(KEYS + 1));
        assertThat(json.path("keys").asText()).isEqualTo(Integer.toString(KEYS));
        assertThat(json.path("size_bytes").asText()).isEqualTo(Integer.toString(snapshot.length));
        assertThat(json.path("members").get(0).path("name").asText()).isEqualTo("node-1");
    }

    @Test
    void statusRejectsOtherFiles() throws IOException {
        Path file = Files.writeString(directory.resolve("letter"), "dear reader, this is none");
        CommandLineRun run = CommandLineRun.of("snapshot", "status", file.toString());
        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors())
                .contains("letter", "not a snapshot of PaxosKV, nor one of etcd")
                .doesNotContain("defect");
        assertThat(CommandLineRun.of(
                                "snapshot", "status", directory.resolve("none").toString())
                        .errors())
                .contains("no such file");
    }

    @Test
    void restoreCreatesAClusterWithEveryKey() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        Path data = directory.resolve("data");
        Path result = directory.resolve("result");
        CommandLineRun run = restore(file, data, "-o", "json", "--result-file", result.toString());
        assertThat(result).content().isEqualToIgnoringWhitespace(run.text());
        assertThat(run.errors())
                .as("progress without a terminal")
                .matches("the snapshot has revision 2001, and was taken at \\S+ \\(\\w+ ago\\)\n");
        JsonNode json = json(run);
        assertThat(json.path("from_cluster_id").asText()).isEqualTo(CLUSTER);
        assertThat(json.path("cluster_id").asText()).isNotEqualTo(CLUSTER).matches("[0-9a-f]{16}");
        try (NodeStorage storage = StorageEngines.named(StorageEngines.DEFAULT).open(data, StorageOptions.defaults())) {
            assertThat(storage.member().toString())
                    .isEqualTo(json.path("member_id").asText());
            ReadView view = new StateMachine(storage.state(), Limits.DEFAULT).view();
            assertThat(view.revision())
                    .isEqualTo(json.path("revision").asLong())
                    .isGreaterThan(1_000_000_000);
            for (int i = 0; i < KEYS; i++) {
                assertThat(Objects.requireNonNull(view.get(key(i))).value())
                        .isEqualTo(("value of " + i).repeat(30).getBytes(UTF_8));
            }
        }
        CommandLineRun again = restore(file, data);
        assertThat(again.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(again.errors()).contains("empty directory");
    }

    @Test
    void aResultFileThatCannotBeWrittenFailsTheCommandAndKeepsItsWork() {
        node.answering(200, BINARY, snapshot);
        String result = "--result-file=" + directory.resolve("missing/result");

        assertThat(save("backup", result).exitCode()).isEqualTo(ExitCode.ERROR);
        CommandLineRun restored = restore(directory.resolve("backup"), directory.resolve("data"), result);
        assertThat(restored.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(restored.errors()).contains("the data is restored");
    }

    @Test
    void aSnapshotOfEtcdIsReadAndRestored() throws IOException {
        Path file = EtcdSnapshots.in(directory);
        CommandLineRun table = CommandLineRun.of("snapshot", "status", file.toString());
        assertThat(table.exitCode()).as(table.errors()).isEqualTo(ExitCode.OK);
        assertThat(table.text()).contains("etcd", "required");
        JsonNode status = json(CommandLineRun.of("snapshot", "status", file.toString(), "-o", "json"));
        assertThat(status.path("revision").asText()).isEqualTo("13");
        JsonNode founded = json(restore(file, directory.resolve("data"), "-o", "json"));
        assertThat(founded.path("revision").asLong())
                .as("etcd was not fenced, so it may have made later revisions")
                .isGreaterThan(1_000_000_000);
        assertThat(founded.path("keys").asText()).isEqualTo("114");
        assertThat(founded.path("from_etcd")).isEqualTo(status);
        assertThat(restore(file, directory.resolve("other"), "--bump-revision=0")
                        .text())
                .contains(" at revision 13, ", "data of etcd", "Authentication is enabled");
    }

    @Test
    void restoreKeepsOrBumpsTheRevisionAsRequested() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        Path kept = directory.resolve("kept");
        assertThat(json(restore(file, kept, "-o", "json", "--bump-revision", "0"))
                        .path("revision")
                        .asLong())
                .isEqualTo(KEYS + 1);
        Path etcd = EtcdSnapshots.in(directory);
        Path bumped = directory.resolve("bumped");
        assertThat(json(restore(etcd, bumped, "-o", "json", "--bump-revision", "7"))
                        .path("revision")
                        .asLong())
                .isEqualTo(20);
        CommandLineRun invalid = restore(file, directory.resolve("data"), "--bump-revision", "-1");
        assertThat(invalid.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(invalid.errors()).contains("--bump-revision -1");
    }

    @Test
    void restoreRequiresAddressesWithAHost() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        CommandLineRun run = CommandLineRun.of(
                "snapshot",
                "restore",
                file.toString(),
                "--data-dir",
                directory.resolve("d").toString(),
                "--name",
                "n",
                "--peer",
                ":3000",
                "--http",
                "h:1",
                "--grpc",
                "h:2");
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("--peer");
        assertThat(directory.resolve("d")).doesNotExist();
    }

    @Test
    void recoverRequiresAnAcknowledgementAndExplainsItsEffect() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        Path data = directory.resolve("data");
        JsonNode founded = json(restore(file, data, "-o", "json"));
        String cluster = founded.path("cluster_id").asText();

        CommandLineRun asked = CommandLineRun.of("recover", "--data-dir", data.toString());
        assertThat(asked.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(asked.errors())
                .contains("--acknowledge-data-loss " + cluster)
                .contains("Nothing was changed")
                .contains("log index " + founded.path("log_index").asText());
        CommandLineRun other = recover(data, "00000000000000ff");
        assertThat(other.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(other.errors()).contains("not of 00000000000000ff");
        assertThat(recover(data, "mine").exitCode()).isEqualTo(ExitCode.USAGE);

        JsonNode recovered = json(recover(data, cluster, "-o", "json"));
        assertThat(recovered.path("from_cluster_id").asText()).isEqualTo(cluster);
        assertThat(recovered.path("cluster_id").asText()).isNotEqualTo(cluster);
        assertThat(recovered.path("revision").asLong())
                .isGreaterThan(founded.path("revision").asLong());
        assertThat(Path.of(recovered.path("kept").asText())).isDirectory();
        assertThat(recover(data, cluster).errors()).contains("Nothing was changed");
        assertThat(replaced(data, recovered)).isEqualTo(cluster);
    }

    @ParameterizedTest
    @CsvSource({
        "--peer=copy.invalid:3000, none",
        "--replaces=none, none",
        "--peer=HOST.invalid:3000, 00000000000000aa",
        "--replaces=bb, 00000000000000bb"
    })
    void recoverReplacesWhatItIsToldOrItsClusterAtAMembersAddress(String option, String expected) throws IOException {
        Path data = directory.resolve("data");
        String lost = "00000000000000aa";
        json(restore(
                Files.write(directory.resolve("backup"), snapshot),
                data,
                "--cluster-id",
                lost,
                "--replaces",
                CLUSTER,
                "-ojson"));
        CommandLineRun run = recover(data, lost, option, "-ojson");
        assertThat(replaced(data, json(run))).isEqualTo(expected);
        assertThat(run.errors()).doesNotContain("does not stop");
        assertThat(data.resolve("before-recovery-1").resolve(HistoryFile.NAME)).exists();
        CommandLineRun dump = run(List.of("log", "dump", data + "/before-recovery-1"));
        assertThat(dump.exitCode()).as(dump::errors).isZero();
    }

    @Test
    void restoreConfirmsAReplacementAtAMembersAddress() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        CommandLineRun run = run(
                List.of("snapshot", "restore", file.toString(), "--data-dir=" + directory.resolve("data")),
                "--name=n",
                "--peer=member.invalid:3000",
                "--http=host:4000",
                "--grpc=host:5000",
                "--assume-stopped",
                "--replaces=" + CLUSTER);
        assertThat(KeptData.in(directory.resolve("data")))
                .extracting(KeptData::role)
                .containsExactly(KeptData.Role.RESTORED);
        assertThat(run.text()).contains("stop serving");
        assertThat(run.errors()).doesNotContain("--replaces");
    }

    @Test
    void restoreWarnsOfAReplacementThatStopsNobody() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        CommandLineRun elsewhere = restore(file, directory.resolve("a"), "--replaces", CLUSTER);
        assertThat(elsewhere.errors()).contains("no member at host.invalid:3000");
        assertThat(elsewhere.text()).doesNotContain("stop serving");
        assertThat(restore(file, directory.resolve("b"), "--replaces=bb").errors())
                .contains("does not stop");
    }

    @Test
    void restoreReplacesOnlyWhatItIsTold() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        Path data = directory.resolve("data");
        String id = "--cluster-id=00000000000000aa";
        assertThat(restore(file, data, "--replaces=old").errors())
                .contains("--replaces must be a cluster id", "'none'");
        assertThat(restore(file, data, id, "--replaces=00000000000000aa").errors())
                .contains("must differ");
        assertThat(data).doesNotExist();
        assertThat(replaced(data, json(restore(file, data, id, "--replaces", CLUSTER, "-ojson"))))
                .isEqualTo(CLUSTER);
        assertThat(restore(file, data, id, "--replaces", CLUSTER).errors()).isEmpty();

        Path rehearsal = directory.resolve("rehearsal");
        assertThat(replaced(rehearsal, json(restore(file, rehearsal, id, "-ojson"))))
                .isEqualTo("none");
        CommandLineRun late = restore(file, rehearsal, id, "--replaces", CLUSTER);
        assertThat(late.errors()).contains("--replaces has no effect");
        assertThat(late.exitCode()).isEqualTo(ExitCode.CONFLICT);
    }

    private static String replaced(Path data, JsonNode founded) throws IOException {
        Standing.State saved = StandingCodec.decode(member(founded), new HistoryFile(data).read());
        return saved.others().replaced().map(Object::toString).orElse("none");
    }

    private static MemberId member(JsonNode founded) {
        return new MemberId(Long.parseUnsignedLong(founded.path("member_id").asText(), 16));
    }

    @Test
    void readmitEndsAnExclusionOnlyIfForced() throws IOException {
        Path data = directory.resolve("data");
        MemberId member = member(json(restore(Files.write(directory.resolve("backup"), snapshot), data, "-o", "json")));
        Standing standing = new Standing(member, Standing.State.empty(), 1, 0);
        standing.journal().heard(new JournalMark(member, 1, 0), 0);
        new HistoryFile(data).write(StandingCodec.encode(member, standing.state()));
        List<String> readmit = List.of("readmit", "--data-dir", data.toString());

        List<String> inspect =
                List.of("recover", "--dry-run", "--assume-stopped", "-ojson", "--data-dir", data.toString());
        assertThat(json(run(inspect)).required("rolled_back").asBoolean()).isTrue();
        assertThat(run(List.of("recover", "--dry-run", "--data-dir=" + data)).text())
                .contains("was rolled back");
        assertThat(run(readmit).errors()).contains("was rolled back", "--force", "paxoskv member remove " + member);
        assertThat(run(readmit).exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run(readmit, "--force").exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run(readmit, "--force", "--assume-stopped").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run(readmit).exitCode()).isEqualTo(ExitCode.OK);
        assertThat(json(run(inspect)).required("rolled_back").asBoolean()).isFalse();
        assertThat(run(List.of("readmit", "--force", "--data-dir", directory.toString()))
                        .exitCode())
                .isEqualTo(ExitCode.ERROR);
    }

    @Test
    void aDryRunPrintsWhatTheDirectoryHoldsAndChangesNothing() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        Path data = directory.resolve("data");
        JsonNode founded = json(restore(file, data, "-o", "json"));
        Path result = directory.resolve("result");
        JsonNode held = json(run(
                List.of("recover", "--data-dir", data.toString(), "--dry-run", "--replaces=none"),
                "-o",
                "json",
                "--result-file",
                result.toString()));
        assertThat(new ObjectMapper().readTree(result.toFile())).isEqualTo(held);
        assertThat(held.path("cluster_id")).isEqualTo(founded.path("cluster_id"));
        assertThat(held.path("member_id")).isEqualTo(founded.path("member_id"));
        assertThat(held.path("voters")).containsExactly(founded.path("member_id"));
        assertThat(held.path("last_index").asLong())
                .isGreaterThanOrEqualTo(founded.path("log_index").asLong());
        assertThat(held.path("removed").asBoolean(true)).isFalse();
        assertThat(KeptData.in(data)).isEmpty();

        Path unused = Files.createDirectory(directory.resolve("unused"));
        assertThat(json(run(List.of("recover", "--data-dir", unused.toString(), "--dry-run"), "-o", "json"))
                        .path("empty")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void recoverRejectsAMissingDirectoryAndTheIdOfTheLostCluster() {
        Path missing = directory.resolve("misspelled");
        CommandLineRun run = run(List.of("recover", "--data-dir", missing.toString(), "--dry-run"));
        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains("there is no directory " + missing);
        assertThat(missing).doesNotExist();

        String lost = "00000000000000aa";
        assertThat(run(
                                List.of("recover", "--data-dir", directory.toString()),
                                "--acknowledge-data-loss",
                                lost,
                                "--cluster-id",
                                lost)
                        .errors())
                .contains("--cluster-id must differ")
                .doesNotContain("--new-cluster-id");
    }

    @Test
    void restoreAndRecoverAreIdempotentWithAClusterId() throws IOException {
        Path file = Files.write(directory.resolve("backup"), snapshot);
        Path data = directory.resolve("data");
        String restored = "00000000000000aa";
        String recovered = "00000000000000bb";
        JsonNode first = json(restore(file, data, "--cluster-id", restored, "-o", "json"));
        assertThat(first.path("cluster_id").asText()).isEqualTo(restored);
        assertThat(first.path("done_before").asBoolean()).isFalse();
        JsonNode again = json(restore(file, data, "--cluster-id", restored, "-o", "json"));
        assertThat(again.path("done_before").asBoolean()).isTrue();
        assertThat(again.path("member_id")).isEqualTo(first.path("member_id"));
        assertThat(restore(file, data, "--cluster-id", restored).text()).contains("nothing was changed");
        assertThat(restore(file, data, "--cluster-id", recovered).errors()).contains("of cluster " + restored);

        json(recover(data, restored, "--cluster-id", recovered, "-o", "json"));
        JsonNode repeated = json(recover(data, restored, "--cluster-id", recovered, "-o", "json"));
        assertThat(repeated.path("cluster_id").asText()).isEqualTo(recovered);
        assertThat(repeated.path("done_before").asBoolean()).isTrue();
        assertThat(directory.resolve("data/before-recovery-2")).doesNotExist();
        assertThat(recover(data, restored, "--cluster-id", "00000000000000cc").exitCode())
                .isEqualTo(ExitCode.ERROR);
    }

    @Test
    void rejectsInvalidClusterIds() {
        Path data = directory.resolve("data");
        for (String wrong : List.of("mine", "0000000000000000", "aa", "")) {
            assertThat(recover(data, "00000000000000aa", "--cluster-id", wrong).exitCode())
                    .as(wrong)
                    .isEqualTo(ExitCode.USAGE);
        }
        assertThat(recover(data, "00000000000000aa", "--cluster-id", "00000000000000aa")
                        .errors())
                .contains("must differ from the id of the lost cluster");
        assertThat(data).doesNotExist();
    }

    private CommandLineRun save(String name, String... more) {
        return run(List.of("snapshot", "save", directory.resolve(name).toString(), "--endpoints", node.url()), more);
    }

    private static CommandLineRun restore(Path file, Path data, String... more) {
        return run(
                List.of(
                        "snapshot",
                        "restore",
                        file.toString(),
                        "--data-dir",
                        data.toString(),
                        "--name",
                        "first",
                        "--peer",
                        "host.invalid:3000",
                        "--http",
                        "host:4000",
                        "--grpc",
                        "host:5000",
                        "--assume-stopped"),
                more);
    }

    private static CommandLineRun recover(Path data, String cluster, String... more) {
        return run(
                List.of("recover", "--data-dir=" + data, "--assume-stopped", "--acknowledge-data-loss", cluster), more);
    }

    private static CommandLineRun run(List<String> arguments, String... more) {
        return CommandLineRun.of(
                Stream.concat(arguments.stream(), Stream.of(more)).toArray(String[]::new));
    }

    private static JsonNode json(CommandLineRun run) throws IOException {
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        return new ObjectMapper().readTree(run.text());
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
