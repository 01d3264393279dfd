package dev.paxoskv.node.data.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class EtcdDirectoryTest {
    private static final StorageEngine ENGINE = StorageEngines.named(StorageEngines.DEFAULT);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "etcd/member/snap/db, etcd",
        "etcd/member/snap/db, etcd/member",
        "etcd/member/snap/db, etcd/member/snap",
        "etcd/member/, etcd",
        "etcd/member/wal.tmp/, etcd/member",
        "etcd/member/wal/, etcd/member/wal",
        "etcd/snap/db, etcd",
        "etcd/wal/0000000000000000-0000000000000000.wal, etcd",
        "etcd/0000000000000001-00000000000000af.wal, etcd"
    })
    void nodesAndCommandsStopWithoutAChange(String entry, String named) throws IOException {
        Files.createDirectories(directory.resolve(entry.substring(0, entry.lastIndexOf('/'))));
        if (!entry.endsWith("/")) {
            Files.writeString(directory.resolve(entry), "data");
        }
        Path data = directory.resolve(named);
        Path snapshot = EtcdSnapshots.in(directory);
        List<String> before = listing();
        String advice = "paxoskv snapshot restore etcd.db --data-dir " + directory.resolve("etcd-paxoskv") + " ";

        assertThatThrownBy(() -> ENGINE.openUnloaded(data, StorageOptions.defaults()))
                .hasMessageContaining(advice);
        for (String command : List.of(
                "log dump ",
                "recover --data-dir ",
                "recover --dry-run --data-dir ",
                "snapshot status ",
                "snapshot restore " + snapshot + " --name n1 --peer a:1 --http a:2 --grpc a:3 --data-dir ")) {
            CommandLineRun run = CommandLineRun.of((command + data).split(" ", -1));
            assertThat(run.errors()).as(command).contains(advice);
            assertThat(run.exitCode()).isOne();
        }
        assertThat(listing()).isEqualTo(before);
    }

    private List<String> listing() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.map(path -> path + " " + path.toFile().length() + " "
                            + path.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void aMemberStartsOnANewVolumeAndKeepsStartingBesideOtherFiles() throws IOException {
        Path data = directory.resolve("member");
        Files.createDirectories(data.resolve(".snapshot"));
        ENGINE.open(data, StorageOptions.defaults()).close();
        Files.createDirectories(data.resolve("member/wal"));

        assertThatCode(() -> ENGINE.open(data, StorageOptions.defaults()).close())
                .doesNotThrowAnyException();
    }

    @Test
    void aHiddenPartialCopyOfAMemberIsNoNewVolume() throws IOException {
        Files.createFile(directory.resolve(".paxoskv.mv.Ab3dE9"));

        assertThatThrownBy(() -> ENGINE.open(directory, StorageOptions.defaults()))
                .hasMessageContaining("is not empty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db", ".paxoskv.mv.Ab3dE9", "journal-1", "data/paxoskv.mv", "default.etcd/member"})
    void aSharedDirectoryMayContainAnythingButData(String data) throws IOException {
        StorageOptions shared = StorageOptions.defaults().withSharedDirectory(true);
        for (String name : List.of("wal", "data", "default.etcd")) {
            Files.createDirectory(directory.resolve(name));
        }
        Files.writeString(directory.resolve("config"), "kept");
        Path file = Files.createFile(directory.resolve(data));
        assertThatThrownBy(() -> ENGINE.open(directory, shared)).isInstanceOf(StorageException.class);

        Files.delete(file);
        ENGINE.open(directory, shared).close();
        assertThat(directory.resolve("config")).hasContent("kept");
    }
}
