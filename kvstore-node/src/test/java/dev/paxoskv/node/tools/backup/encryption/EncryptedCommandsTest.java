package dev.paxoskv.node.tools.backup.encryption;

import static dev.paxoskv.node.tools.backup.archive.ArchivedCluster.put;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineProcess;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import dev.paxoskv.node.tools.backup.archive.Archiving;
import dev.paxoskv.node.tools.backup.archive.Gzip;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands and the archiver with right, wrong, missing and rotated keys. */
@Tag("ci")
class EncryptedCommandsTest {
    private static final String SECRET = "swordfish";
    private static final String KEY = " --encryption-key-file @right";
    private static final String WRONG = " --encryption-key-file @wrong";
    private static final String NODE = " --name=n1 --peer=h:1 --http=h:2 --grpc=h:3 --data-dir @data";

    @TempDir
    private Path directory;

    private final ArchivedCluster cluster = ArchivedCluster.withId(1);

    @BeforeEach
    void createKeys() {
        succeeds("snapshot keygen @right");
        succeeds("snapshot keygen @wrong");
    }

    @Test
    void aKeyFileIsPrivateAndNeverReplaced() throws IOException {
        String before = keys("right").text();
        fails("snapshot keygen @right", "use --rotate");
        fails("snapshot keygen @missing --rotate", "no such file");
        succeeds("snapshot keygen @right --rotate");
        assertThat(keys("right").text()).startsWith(before).hasLineCount(4);
        assertThat(Files.getPosixFilePermissions(directory.resolve("right")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        var shared = PosixFilePermissions.fromString("rw-r-----");
        Files.setPosixFilePermissions(directory.resolve("right"), shared);
        succeeds("snapshot keygen @right --rotate");
        assertThat(Files.getPosixFilePermissions(directory.resolve("right"))).isEqualTo(shared);
    }

    @Test
    void aSnapshotNeedsItsKey() throws IOException {
        cluster.write(put("a", SECRET));
        byte[] plain = cluster.snapshot().readAllBytes();
        try (FakeNode first = new FakeNode();
                FakeNode second = new FakeNode()) {
            first.answering(200, "application/octet-stream", Arrays.copyOf(plain, plain.length / 2));
            second.answering(200, "application/octet-stream", plain);
            String save =
                    "snapshot save @out/backup --parents --verify --endpoints " + first.url() + "," + second.url();
            fails(save + " --encryption-key-file @missing", "cannot read the key file");
            assertThat(directory.resolve("out")).doesNotExist();
            succeeds(save + KEY);
        }
        assertThat(Gzip.unpack(AgeTest.decrypt(keys("right"), Files.readAllBytes(directory.resolve("out/backup")))))
                .isEqualTo(plain);
        String id = keys("right").lastId();
        succeeds("snapshot keygen @right --rotate");
        assertNeedsKey("snapshot status @out/backup", id);
        assertNeedsKey("snapshot export @out/backup --format etcd --to @etcd.db", id);
        assertNeedsKey("snapshot restore @out/backup" + NODE, id);

        Files.write(directory.resolve("plain"), plain);
        fails("snapshot status @plain" + KEY, "it is not encrypted");
        fails("snapshot status @etcd.db" + KEY, "it is not encrypted");
        Files.write(directory.resolve("foreign"), AgeTest.resource("sample.age"));
        fails("snapshot delete @foreign", "not a snapshot");
        succeeds("snapshot delete @out/backup");
        assertThat(directory.resolve("out")).isEmptyDirectory();
    }

    @Test
    void aSnapshotSaysWhichKeyItHas() throws IOException {
        String id = keys("right").lastId();
        try (FakeNode node = servingASnapshot()) {
            assertThat(run("snapshot save @b --endpoints " + node.url() + KEY).text())
                    .contains("encrypted with key " + id);
        }
        succeeds("snapshot keygen @right --rotate");

        assertThat(run("snapshot status @b -o json" + KEY).text())
                .contains("\"encrypted\":true,\"key_id\":\"" + id + "\"");
        assertThat(run("snapshot status @b -o raw" + KEY).text().split("\t", -1))
                .hasSize(9);
    }

    @Test
    void aSnapshotIsPlainOnlyWithoutTheVariable() throws IOException {
        try (FakeNode node = servingASnapshot()) {
            ProcessBuilder save =
                    CommandLineProcess.of("snapshot", "save", directory + "/b", "--endpoints", node.url());
            save.environment().put("PAXOSKV_ENCRYPTION_KEY_FILE", "");

            CommandLineRun refused = CommandLineRun.ofProcess(save, new byte[0]);

            assertThat(refused.exitCode()).as(refused.errors()).isEqualTo(ExitCode.USAGE);
            assertThat(refused.errors()).contains("PAXOSKV_ENCRYPTION_KEY_FILE is empty");
            assertThat(node.requests()).isEmpty();

            save.environment().remove("PAXOSKV_ENCRYPTION_KEY_FILE");
            CommandLineRun run = CommandLineRun.ofProcess(save, new byte[0]);

            assertThat(run.text()).contains("not encrypted");
        }
        assertThat(run("snapshot status @b -o json").text()).contains("\"encrypted\":false}");
    }

    private FakeNode servingASnapshot() throws IOException {
        cluster.write(put("a", SECRET));
        return new FakeNode()
                .answering(200, "application/octet-stream", cluster.snapshot().readAllBytes());
    }

    @Test
    void anArchiveNeedsItsKeyExceptForItsStatus() throws IOException {
        archive(keys("right"));
        assertThat(files("archive").values()).isNotEmpty().noneMatch(EncryptedCommandsTest::showsSecret);
        succeeds("archive status @archive");
        assertThat(run("archive status @archive").text())
                .contains("encrypted with key " + keys("right").lastId());
        assertNeedsKey("archive verify --max-age 0s @archive", keys("right").lastId());
        assertNeedsKey("archive restore @archive" + NODE, keys("right").lastId());
        assertThat(run("archive log @archive -o wide" + KEY).text()).contains(SECRET);
    }

    @Test
    void aKeyThatOnlyTheLastSegmentNeedsLeavesAnEmptyVolumeUntouched() throws IOException {
        Archiving archiving = archive(keys("right"));
        Files.copy(directory.resolve("right"), directory.resolve("old"));
        succeeds("snapshot keygen @right --rotate");
        archiving.write(put("c", SECRET));
        Files.createDirectories(directory.resolve("data/lost+found"));
        String restore = "archive restore @archive --cluster-id 00000000000000ab" + NODE;

        fails(restore + " --encryption-key-file @old", keys("right").lastId());
        assertThat(directory.resolve("data").toFile().list()).containsExactly("lost+found");

        succeeds(restore + KEY);
        succeeds(restore); // all is done, so the archive is not read
    }

    @Test
    void theTextFormOfAgeIsNotCalledUnencrypted() throws IOException {
        Files.writeString(directory.resolve("text"), "-----BEGIN AGE ENCRYPTED FILE-----\nYWdl\n");
        fails("snapshot status @text" + KEY, "decrypt it with 'age -d'");
    }

    @Test
    void anArchiverWithoutTheKeyChangesNothing() throws IOException {
        archive(keys("right"));
        cluster.pass(Duration.ofDays(30));
        assertRefuses(KeyRing.NONE, "--encryption-key-file");
        assertRefuses(keys("wrong"), "encrypted with key " + keys("right").lastId());
    }

    private static boolean showsSecret(String file) {
        boolean isGzip = file.startsWith("\u001f\u008b");
        return (isGzip ? new String(Gzip.unpack(file.getBytes(ISO_8859_1)), ISO_8859_1) : file).contains(SECRET);
    }

    @Test
    void aPlainArchiveIsNotContinuedWithAKey() throws IOException {
        archive(KeyRing.NONE);
        assertThat(files("archive").values()).anyMatch(EncryptedCommandsTest::showsSecret);
        assertThat(run("archive status @archive" + KEY).text()).contains("not encrypted");
        assertRefuses(keys("right"), "another location");
        fails("archive verify @archive" + KEY, "read it without --encryption-key-file");
    }

    @Test
    void aRunningArchiverFollowsARotationAndTheOldKeyExpires() throws IOException {
        String oldId = keys("right").lastId();
        Archiving archiving = archive(keys("right"));
        succeeds("snapshot keygen @right --rotate");
        Files.writeString(
                directory.resolve("new"), keys("right").text().lines().toList().getLast());
        archiving.write(put("c", SECRET));
        succeeds("archive verify --max-age 0s @archive" + KEY);
        assertRefuses(keys("new"), oldId);
        for (int hour = 0; hour < 8; hour++) {
            cluster.pass(Duration.ofHours(1));
            archiving.write(put("c", SECRET));
        }
        archive(keys("new"));
        succeeds("archive verify --max-age 0s @archive --encryption-key-file @new");
    }

    @Test
    void aTruncatedOrPlainSegmentIsDamage() throws IOException {
        archive(keys("right"));
        Path segment = files("archive/0000000000000001/log").lastKey();
        byte[] intact = Files.readAllBytes(segment);
        Files.write(segment, Arrays.copyOf(intact, intact.length - 1));
        fails("archive verify @archive" + KEY, "truncated");
        Files.write(segment, AgeTest.decrypt(keys("right"), intact));
        fails("archive verify @archive" + KEY, "unlike the rest of the archive");
        archive(keys("right"));
        succeeds("archive restore @archive" + NODE + KEY);
    }

    private Archiving archive(KeyRing keys) throws IOException {
        cluster.write(put("a", SECRET));
        Archiving archiving =
                new Archiving(cluster, new ArchiveLocation.InDirectory(directory.resolve("archive")).openToWrite(keys));
        archiving.step();
        archiving.write(put("b", SECRET));
        return archiving;
    }

    private void assertRefuses(KeyRing keys, String message) throws IOException {
        var before = files("archive");
        assertThatThrownBy(() -> archive(keys))
                .isInstanceOf(LocationException.class)
                .hasMessageContaining(message);
        assertThat(files("archive")).isEqualTo(before);
    }

    private void assertNeedsKey(String command, String id) throws IOException {
        var before = files("").keySet();
        fails(command, "encrypted with key " + id + "; name its key file");
        fails(command + WRONG, "encrypted with key " + id + "; add that key");
        assertThat(files("").keySet()).isEqualTo(before);
        assertThat(directory.resolve("data")).doesNotExist();
        succeeds(command + KEY);
    }

    private KeyRing keys(String name) throws IOException {
        return KeyRing.read(directory.resolve(name));
    }

    private NavigableMap<Path, String> files(String below) throws IOException {
        NavigableMap<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory.resolve(below))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.readString(file, ISO_8859_1));
            }
        }
        return files;
    }

    /** An at sign stands for the directory of the test. */
    private CommandLineRun run(String command) {
        return CommandLineRun.of(Stream.of(command.split(" "))
                .map(word -> word.replace("@", directory + "/"))
                .toArray(String[]::new));
    }

    private void succeeds(String command) {
        CommandLineRun run = run(command);
        assertThat(run.exitCode())
                .as("%s: %s%s", command, run.text(), run.errors())
                .isZero();
    }

    private void fails(String command, String message) {
        CommandLineRun run = run(command);
        assertThat(run.text() + run.errors()).contains(message);
        assertThat(run.exitCode()).isNotZero();
    }
}
