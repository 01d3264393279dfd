package dev.paxoskv.node.cli.keys;

import static dev.paxoskv.node.tools.backup.archive.ArchivedCluster.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.snapshot.BucketPolicy;
import dev.paxoskv.node.cli.snapshot.FakeBucket;
import dev.paxoskv.node.cluster.SmallFileSystem;
import dev.paxoskv.node.data.kubernetes.Examples;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import dev.paxoskv.node.tools.backup.archive.Archiving;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that read keys from a snapshot or an archive without a cluster. */
class SnapshotGetCommandTest {
    @TempDir
    private Path directory;

    private final ArchivedCluster cluster = ArchivedCluster.withId(0xab);

    /** Revisions 2 to 7 are ten seconds apart, from 10:00:10 on. The history begins at 3, and the time is 10:01:30. */
    @BeforeEach
    void write() throws IOException {
        try (ArchiveStore store = new ArchiveLocation.InDirectory(directory.resolve("archive")).open()) {
            Archiving archiving = new Archiving(cluster, store);
            archiving.step();
            for (Operation operation : List.of(
                    put("a/1", "first"),
                    put("a/2", "two"),
                    put("a/1", "second"),
                    put("b", "other"),
                    new Operation.OnBehalf(Principal.ofCertificate("alice"), Operation.DeleteRange.of(bytes("a/2"))),
                    put("a/10", "ten"))) {
                cluster.pass(Duration.ofSeconds(9));
                archiving.write(operation);
            }
        }
        cluster.write(new Operation.Compact(3));
        cluster.pass(Duration.ofSeconds(30));
        Files.copy(cluster.snapshot(), directory.resolve("file"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    /** A tilde stands for the directory. */
    private CommandLineRun run(String command) {
        return CommandLineRun.of(command.replace("~", directory.toString()).split(" ", -1));
    }

    private String done(String command) {
        CommandLineRun run = run(command);
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    private String failure(String command, int exitCode) {
        CommandLineRun run = run(command);
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(exitCode);
        assertThat(run.text()).isEmpty();
        return run.errors();
    }

    @Test
    void readsEachRevisionOfTheHistoryAndNoOther() throws IOException {
        Files.copy(cluster.snapshot(), directory.resolve("saved"));
        String get = "snapshot get ~/saved --work-dir ~/work --prefix a/";

        assertThat(done(get)).isEqualTo("a/1\tsecond\na/10\tten\n").isEqualTo(done(get + " --at 7"));
        assertThat(done(get + " --at 5")).isEqualTo("a/1\tsecond\na/2\ttwo\n");
        assertThat(done(get + " --at 3")).isEqualTo("a/1\tfirst\na/2\ttwo\n");
        assertThat(failure(get + " --at 2", ExitCode.ERROR)).contains("too old", "revisions 3 to 7");
        assertThat(failure(get + " --at 8", ExitCode.ERROR)).contains("too new", "ends at revision 7", "taken at");
        assertThat(directory.resolve("work")).isEmptyDirectory();
    }

    @Test
    void readsTimesUpToThatOfTheSnapshot() {
        String get = "snapshot get ~/file a/1 --at 2026-03-01T10:";

        assertThat(done(get + "00:25Z")).isEqualTo("first");
        assertThat(done(get + "00:35Z")).isEqualTo("second").isEqualTo(done(get + "01:30Z"));
        assertThat(failure(get + "00:15Z", ExitCode.ERROR)).contains("too old");
        assertThat(failure(get + "01:30.001Z", ExitCode.ERROR)).contains("too new");
    }

    @Test
    void decodesKubernetesObjectsAndHidesSecrets() throws IOException {
        cluster.write(Operation.Put.of(bytes("secret"), Examples.secret("hunter2")));
        Files.copy(cluster.snapshot(), directory.resolve("saved"));
        String get = "snapshot get ~/saved secret ";
        String data = Examples.base64("hunter2");

        assertThat(done(get + "--decode")).contains("password: (hidden)").doesNotContain(data);
        assertThat(done(get + "--decode --prefix -o json")).contains("(hidden)").doesNotContain("value", data);
        assertThat(done(get + "--show-secrets")).contains("password: " + data);
        assertThat(failure(get + "--decode --export", ExitCode.USAGE)).contains("--export");
    }

    @Test
    void printsLikeGetKeysAndExport() {
        assertThat(done("snapshot get ~/file a/1 -o wide")).isEqualTo("a/1\t4\t2\t-\tsecond\n");
        assertThat(done("snapshot get ~/file a/1 -o json")).contains("\"value\":\"second\"", "\"revision\":\"7\"");
        assertThat(done("snapshot get ~/file --prefix  --keys-only")).isEqualTo("a/1\na/10\nb\n");
        assertThat(done("snapshot get ~/file b --keys-only -o json"))
                .contains("\"key\":\"b\"")
                .doesNotContain("value");
        assertThat(done("snapshot get ~/file a/1 --export").lines())
                .containsExactly("{\"key\":\"a/1\",\"value\":\"second\"}", "{\"end\":true,\"keys\":1}");
        assertThat(done("snapshot get ~/file --prefix none")).isEmpty();
        assertThat(failure("snapshot get ~/file a/2", ExitCode.NOT_FOUND)).contains("does not exist at revision 7");
        for (String wrong : List.of("", "a --export --keys-only", "a --skip-leased", "a --from-cluster x")) {
            failure("snapshot get ~/file " + wrong, ExitCode.USAGE);
        }
    }

    @Test
    void checksTheClusterIfOneIsNamed() {
        assertThat(done("snapshot get ~/file b --from-cluster 00000000000000ab"))
                .isEqualTo("other");
        assertThat(failure("snapshot get ~/file b --from-cluster 00000000000000ac", ExitCode.ERROR))
                .contains("give --from-cluster 00000000000000ab");
    }

    @Test
    void readsAnArchive() {
        assertThat(done("snapshot get ~/archive --prefix a/")).isEqualTo("a/1\tsecond\na/10\tten\n");
        assertThat(done("snapshot get ~/archive a/1 --at 2")).isEqualTo("first");
    }

    @Test
    void readsASnapshotOfEtcdByRevision() throws IOException {
        String etcd = " " + EtcdSnapshots.in(directory);

        assertThat(done("snapshot get" + etcd + " key-150")).isEqualTo("again");
        assertThat(done("snapshot get" + etcd + " key-150 --at 5")).isEqualTo("value-b-150");
        assertThat(done("snapshot get" + etcd + " --prefix key- --keys-only").lines())
                .hasSize(111);
        assertThat(done("archive log" + etcd + " --prefix key-150"))
                .isEqualTo("-\t6\t-\t-\tdelete\tkey-150\n-\t8\t-\t-\tput\tkey-150\n");
        assertThat(failure("snapshot get" + etcd + " a --at -1h", ExitCode.ERROR))
                .contains("no times", "from 4 to");
    }

    @Test
    void listsTheHistoryInASnapshot() {
        assertThat(done("archive log ~/file --prefix a/ -o raw").lines())
                .containsExactly(
                        "2026-03-01T10:00:30.000Z\t4\t-\t-\tput\ta/1",
                        "2026-03-01T10:00:50.000Z\t6\talice\t-\tdelete\ta/2",
                        "2026-03-01T10:01:00.000Z\t7\t-\t-\tput\ta/10");
        assertThat(done("archive log ~/file --from 4 --to 5").lines())
                .singleElement()
                .asString()
                .endsWith("\tb");
        assertThat(run("archive log ~/file --from 2").errors()).contains("begins after revision 3");
        assertThat(failure("archive log ~/file --from 5 --to 4", ExitCode.ERROR))
                .contains("--from is after --to");
    }

    @Test
    void commandsOnlyForArchivesNameTheOnesForSnapshots() {
        assertThat(failure("archive status ~/file", ExitCode.ERROR)).contains("paxoskv snapshot status");
        assertThat(failure("archive verify ~/file", ExitCode.ERROR)).contains("paxoskv snapshot status");
        String node = " --data-dir ~/data --name n1 --peer h:1 --http h:2 --grpc h:3";
        assertThat(failure("archive restore ~/file" + node, ExitCode.ERROR)).contains("paxoskv snapshot restore");
    }

    @Test
    void printsNothingOfAFileWithDamageAfterTheKey() throws IOException {
        for (byte[] intact : List.of(cluster.snapshot().readAllBytes(), EtcdSnapshots.bytes())) {
            byte[] changed = intact.clone();
            changed[changed.length - 1]++;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, intact.length - 1))) {
                Files.write(directory.resolve("damaged"), damaged);
                assertThat(failure("snapshot get ~/damaged --work-dir ~/work --prefix ", ExitCode.ERROR))
                        .contains(directory.resolve("damaged") + ": ");
            }
        }
        assertThat(directory.resolve("work")).isEmptyDirectory();
    }

    @Test
    void readsADatabaseOfEtcdWithoutItsHashOnlyOnRequest() throws IOException {
        byte[] intact = EtcdSnapshots.bytes();
        Files.write(directory.resolve("cut"), Arrays.copyOf(intact, intact.length - 32));
        intact[intact.length - 1]++;
        Files.write(directory.resolve("wrong"), intact);

        assertThat(failure("snapshot get ~/cut key-150", ExitCode.ERROR)).contains("add --skip-hash-check");
        assertThat(done("snapshot get ~/cut key-150 --skip-hash-check")).isEqualTo("again");
        assertThat(failure("snapshot get ~/wrong key-150 --skip-hash-check", ExitCode.ERROR))
                .contains("damaged");
    }

    @Test
    void readsAnObjectWithoutThePermissionToList() throws IOException {
        try (FakeBucket bucket = new FakeBucket();
                ArchiveStore store = new ArchiveLocation.InBucket("backups", "").open()) {
            store.put("monday", cluster.snapshot().readAllBytes());
            assertThat(failure("snapshot get s3://backups/tuesday b", ExitCode.ERROR))
                    .contains("has no archive, and is not the file of a snapshot");
            bucket.enforce(new BucketPolicy("""
                    {"Statement": [{"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": "arn:aws:s3:::backups/*"}]}
                    """));
            assertThat(done("snapshot get s3://backups/monday b")).isEqualTo("other");
        }
    }

    @Test
    void blamesOnlyAWorkDirectoryThatCannotBeCreated() {
        for (String command : List.of("archive verify ~/archive", "archive log ~/archive", "snapshot get ~/file b")) {
            assertBlamesWorkDirectory(command + " --work-dir ~/file/work");
        }
    }

    @Test
    void needsSpaceOnlyForTheSelectedKeys() throws IOException {
        Random random = new Random(1);
        byte[] value = new byte[1 << 20];
        random.nextBytes(value);
        try (SmallFileSystem small = SmallFileSystem.mount(directory.resolve("small"), 4);
                ArchiveStore store = new ArchiveLocation.InDirectory(directory.resolve("archive")).open()) {
            Archiving archiving = new Archiving(cluster, store);
            for (String key : IntStream.range(0, 24).mapToObj(i -> "large/" + i).toList()) {
                archiving.write(Operation.Put.of(bytes(key), value));
            }
            Files.copy(cluster.snapshot(), directory.resolve("large"));
            String work = " --work-dir " + small.mountPoint();

            assertBlamesWorkDirectory("archive verify ~/archive" + work);
            assertBlamesWorkDirectory("snapshot get ~/large --prefix large/" + work);
            assertThat(done("snapshot get ~/large b" + work)).isEqualTo("other");
        }
    }

    private void assertBlamesWorkDirectory(String command) {
        assertThat(failure(command, ExitCode.ERROR))
                .contains("cannot use temporary files in", "--work-dir")
                .doesNotContain("damaged", "node", "Exception");
    }
}
