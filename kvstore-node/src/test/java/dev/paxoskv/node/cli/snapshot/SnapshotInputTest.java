package dev.paxoskv.node.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.Pipes;
import dev.paxoskv.node.tools.backup.encryption.Age;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
@Tag("ci")
class SnapshotInputTest {
    private static final byte[] OWN = BucketCommands.snapshot(1);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"plain", "gzip", "zip", "age", "gzip age", "age zip"})
    void bothFormatsAreReadInEachWrappingFromEachPlace(String layers) throws Exception {
        KeyRing keys = KeyRing.NONE.withNewKey(Instant.EPOCH);
        Path keyFile = Files.writeString(directory.resolve("key"), keys.text());
        Path work = directory.resolve("work");
        String options = " --work-dir " + work + (layers.contains("age") ? " --encryption-key-file " + keyFile : "");
        try (FakeBucket bucket = new FakeBucket()) {
            for (byte[] snapshot : List.of(OWN, EtcdSnapshots.bytes())) {
                String checksum = HexFormat.of().formatHex(snapshot, snapshot.length - 32, snapshot.length);
                byte[] stored = snapshot;
                for (String layer : layers.split(" ", -1)) {
                    stored = switch (layer) {
                        case "gzip" -> gzip(stored);
                        case "zip" -> zip(stored, "backups/", "backups/one");
                        case "age" -> encrypted(stored, keys);
                        default -> stored;
                    };
                }
                bucket.objects.put("/backups/daily/one", stored);
                for (Object place :
                        List.of(file(stored), Pipes.create(directory.resolve(checksum), stored), BucketCommands.URL)) {
                    CommandLineRun status = run("status -o json " + place + options);
                    assertThat(status.text()).as(status.errors()).contains(checksum);
                }
                for (Object place : List.of(
                        file(stored), Pipes.create(directory.resolve(checksum + "-get"), stored), BucketCommands.URL)) {
                    CommandLineRun get = run("get " + place + " --export --prefix none" + options);
                    assertThat(get.text()).as(get.errors()).contains("\"end\":true");
                }
            }
        }
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void restoresBesideHiddenEntriesAndOnlyOnce() throws IOException {
        for (byte[] snapshot : List.of(OWN, EtcdSnapshots.bytes())) {
            Path data = directory.resolve("data" + snapshot.length);
            Files.createDirectories(data.resolve(".snapshot"));
            String options =
                    " --data-dir " + data + " --cluster-id 00000000000000aa --name n1 --peer a:1 --http a:2 --grpc a:2";
            CommandLineRun restored = run("restore " + file(zip(snapshot, "one")) + options);
            assertThat(restored.exitCode()).as(restored.errors()).isZero();
            assertThat(run("restore " + directory.resolve("missing") + options).exitCode())
                    .isZero();
        }
    }

    @Test
    void exportsAndDeletesACompressedSnapshot() throws IOException {
        Path file = file(gzip(OWN));
        assertThat(run("export " + file + " --format etcd --to " + directory.resolve("out"))
                        .exitCode())
                .isZero();
        assertThat(run("delete " + file).text()).contains("a snapshot of cluster");
        assertThat(file).doesNotExist();
        assertRejected("delete", EtcdSnapshots.bytes(), "data of etcd");
        assertRejected("delete", zip(OWN, "one", "other"), "zip archive");
    }

    @Test
    void saysWhyAFileCannotBeUnpacked() throws IOException {
        for (byte[] snapshot : List.of(OWN, EtcdSnapshots.bytes())) {
            byte[] packed = gzip(snapshot);
            assertRejected("status", Arrays.copyOf(packed, packed.length - 3), "truncated");
            packed[packed.length - 6]++;
            assertRejected("status", packed, "cannot unpack");
            assertRejected("status", zip(snapshot, "one", "two"), "several files");
        }
        assertRejected("status", zip(OWN, "empty/"), "no file");
        assertRejected("status", HexFormat.of().parseHex("28b52ffd00"), "zstd -dc");
        assertRejected("status", gzip(("a".repeat(257) + "ustar").getBytes(UTF_8)), "tar archive");
        assertRejected("status --work-dir " + directory.resolve("file"), gzip(EtcdSnapshots.bytes()), "--work-dir");
    }

    @Test
    void usesADatabaseWithoutAHashOnlyOnRequest() throws IOException {
        byte[] saved = EtcdSnapshots.bytes();
        Path data = directory.resolve("data");
        String restore = "restore --name n1 --peer a:1 --http a:2 --grpc a:2 --data-dir " + data;
        assertThat(run("status " + file(saved)).errors()).isEmpty();

        for (String command : List.of("status", restore)) {
            assertRejected(command, Arrays.copyOf(saved, saved.length - 32), "add --skip-hash-check");
            assertThat(data).doesNotExist();
            assertThat(run(command + " --skip-hash-check " + directory.resolve("file"))
                            .exitCode())
                    .isZero();
        }
    }

    private void assertRejected(String command, byte[] content, String reason) throws IOException {
        Path file = file(content);
        CommandLineRun run = run(command + " " + file);
        assertThat(run.errors()).contains(reason);
        assertThat(run.exitCode()).isOne();
        assertThat(file).exists();
    }

    private Path file(byte[] content) throws IOException {
        return Files.write(directory.resolve("file"), content);
    }

    private static CommandLineRun run(String line) {
        return CommandLineRun.of(("snapshot " + line).split(" ", -1));
    }

    /** In two members, as parallel compressors write it. */
    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (byte[] part : List.of(Arrays.copyOf(content, 100), Arrays.copyOfRange(content, 100, content.length))) {
            try (OutputStream out = new GZIPOutputStream(bytes)) {
                out.write(part);
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] zip(byte[] content, String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (String name : names) {
                out.putNextEntry(new ZipEntry(name));
                out.write(content, 0, name.endsWith("/") ? 0 : content.length);
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] encrypted(byte[] content, KeyRing keys) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = Age.encrypt(keys, bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }
}
