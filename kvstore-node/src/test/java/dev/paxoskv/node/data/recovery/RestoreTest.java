package dev.paxoskv.node.data.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cluster.SmallFileSystem;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.server.watch.Item;
import dev.paxoskv.node.server.watch.SteppedWatches;
import dev.paxoskv.node.server.watch.WatchOutbox;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a snapshot restored into an empty directory becomes another cluster with the same content. */
@Tag("ci")
class RestoreTest {
    private static final ClusterId NEW = new ClusterId(0xdef);
    private static final FirstMember FOUNDER = new FirstMember("first", "f:1", "f:2", "f:3");
    private static final byte[] FIRST_KEY = {};

    @TempDir
    private Path temporary;

    @Test
    void restoresKeysWithTheirRevisions() throws Exception {
        try (Backup backup = Backup.of(temporary.resolve("from"), 5_000)) {
            Path to = temporary.resolve("to");
            Created founded = restore(backup.file(), to);
            assertThat(founded.genesis().cluster()).isEqualTo(NEW);
            assertThat(founded.genesis().alpha()).isEqualTo(64);
            assertThat(founded.origin().cluster()).contains(Cluster.ID);
            try (SingleNode node = new SingleNode(to)) {
                assertThat(node.storage().member()).isEqualTo(founded.member());
                assertSame(node.read(), backup.view());
                assertThat(node.write(Operation.Put.of(Cluster.key(1), Cluster.value(1)))
                                .revision())
                        .isEqualTo(backup.view().revision() + 1);
            }
            try (SingleNode node = new SingleNode(to)) {
                assertThat(node.read().revision()).isEqualTo(backup.view().revision() + 1);
            }
        }
    }

    private static void assertSame(ReadView actual, ReadView expected) {
        assertThat(actual.revision()).isEqualTo(expected.revision());
        VersionCursor found = actual.cursor(FIRST_KEY, null);
        VersionCursor wanted = expected.cursor(FIRST_KEY, null);
        while (wanted.next()) {
            assertThat(found.next()).isTrue();
            assertThat(found.key()).isEqualTo(wanted.key());
            assertThat(found.version()).isEqualTo(wanted.version());
        }
        assertThat(found.next()).isFalse();
        assertThat(actual.hash(expected.revision())).isEqualTo(expected.hash(expected.revision()));
    }

    @Test
    void continuesAtHigherRevisionWithoutTheOldOnes() throws Exception {
        try (Backup backup = Backup.of(temporary.resolve("from"), 500)) {
            Path to = temporary.resolve("to");
            long next = backup.view().revision() + 1000;
            Created founded = (Created)
                    Restore.run(reading(backup.file()), Cluster.ENGINE, to, FOUNDER, NEW, _ -> 1000, Continuation.LIVE);
            assertThat(founded.origin().revision()).isEqualTo(next);
            try (SingleNode node = new SingleNode(to);
                    Watches watches = new Watches(() -> view(node))) {
                assertThat(node.read().revision()).isEqualTo(next);
                assertThat(node.read().get(Cluster.key(7)))
                        .isEqualTo(backup.view().get(Cluster.key(7)));
                WatchOutbox<Void> oldClient = watches.open(() -> {});
                watches.watch(WatchRequest.ofKey(Cluster.key(7), next - 1), oldClient, 1);
                SteppedWatches.step(watches);
                assertThat(oldClient.take())
                        .isInstanceOfSatisfying(
                                Item.Canceled.class,
                                canceled ->
                                        assertThat(canceled.compactRevision()).isEqualTo(next));
                assertThat(node.write(Operation.Put.of(Cluster.key(1), Cluster.value(1)))
                                .revision())
                        .isEqualTo(next + 1);
            }
        }
    }

    private static ReadView view(SingleNode node) {
        try {
            return node.read();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void directoryStaysUsableAfterDamagedFile() throws Exception {
        try (Backup backup = Backup.of(temporary.resolve("from"), 500)) {
            Path to = temporary.resolve("to");
            byte[] damaged = backup.file().clone();
            damaged[damaged.length - 1]++;
            assertThatThrownBy(() -> restore(damaged, to))
                    .isInstanceOf(SnapshotException.class)
                    .hasMessageContaining("SHA-256");
            assertThatThrownBy(() -> restore(Arrays.copyOf(damaged, damaged.length / 2), to))
                    .isInstanceOf(SnapshotException.class)
                    .hasMessageContaining("truncated");
            assertThat(Restore.earlier(Cluster.ENGINE, to, NEW)).isEmpty();
            assertThatThrownBy(() -> new SingleNode(to)).hasMessageContaining("one that failed");
            restore(backup.file(), to);
            try (SingleNode node = new SingleNode(to)) {
                assertSame(node.read(), backup.view());
            }
        }
    }

    @Test
    void aRefusalLeavesTheDirectoryAsItWas() throws Exception {
        try (Backup backup = Backup.of(temporary.resolve("from"), 50)) {
            SnapshotOrigin<IOException> refusing = new SnapshotOrigin<>() {
                @Override
                public void readInto(SnapshotSink sink) throws IOException {
                    reading(backup.file()).readInto(sink);
                }

                @Override
                public void check(SnapshotHeader header) {
                    throw new IllegalStateException("the old cluster serves");
                }
            };
            Path empty = temporary.resolve("empty");
            Path failed = temporary.resolve("failed");
            assertThatThrownBy(() -> restore(Arrays.copyOf(backup.file(), backup.file().length / 2), failed))
                    .isInstanceOf(SnapshotException.class);
            for (Path to : List.of(empty, failed)) {
                assertThatThrownBy(() -> Restore.run(
                                refusing, Cluster.ENGINE, to, FOUNDER, NEW, RevisionBump.NONE, Continuation.LIVE))
                        .hasMessage("the old cluster serves");
            }

            assertThat(empty).isDirectoryNotContaining(file -> !file.endsWith("LOCK"));
            assertThatThrownBy(() -> new SingleNode(failed)).hasMessageContaining("one that failed");
        }
    }

    /** A node would wait until there is space. */
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void failsOnAFullVolume() throws Exception {
        Path to = temporary.resolve("to");
        try (Backup backup = Backup.of(temporary.resolve("from"), 5_000);
                SmallFileSystem volume = SmallFileSystem.mount(to, 1)) {
            assertThatThrownBy(() -> restore(backup.file(), to))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("No space left");
            assertThat(volume.mountPoint().resolve("new-data.building")).isEmptyDirectory();
        }
    }

    @Test
    void rejectsDirectoryWithData() throws Exception {
        try (Backup backup = Backup.of(temporary.resolve("from"), 20)) {
            Path to = temporary.resolve("to");
            Cluster.ENGINE.open(to, StorageOptions.defaults()).close();
            assertThatThrownBy(() -> restore(backup.file(), to))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("empty directory");
        }
    }

    @Test
    void repeatedRestoreChangesNothing() throws Exception {
        try (Backup backup = Backup.of(temporary.resolve("from"), 100)) {
            Path to = temporary.resolve("to");
            Created founded = restore(backup.file(), to);
            Map<String, byte[]> files = DirectoryContent.of(to);
            SnapshotOrigin<RuntimeException> unread = _ -> {
                throw new AssertionError("unexpected read of the snapshot");
            };
            assertThat(Restore.run(unread, Cluster.ENGINE, to, FOUNDER, NEW, RevisionBump.NONE, Continuation.LIVE))
                    .isEqualTo(new AlreadyCreated(founded.genesis(), founded.member(), false));
            assertThat(DirectoryContent.of(to)).containsExactlyEntriesOf(files);
            assertThatThrownBy(() -> Restore.run(
                            unread,
                            Cluster.ENGINE,
                            to,
                            FOUNDER,
                            new ClusterId(0x123),
                            RevisionBump.NONE,
                            Continuation.LIVE))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("cluster " + NEW);
            assertThat(DirectoryContent.of(to)).containsExactlyEntriesOf(files);
        }
    }

    @Test
    void restartsInterruptedRestore() throws Exception {
        try (Backup backup = Backup.of(temporary.resolve("from"), 500)) {
            Path to = temporary.resolve("to");
            try (HeldDirectory held = Cluster.ENGINE.hold(to)) {
                Files.writeString(held.beginReplacement().resolve("half-a-file"), "as a crash leaves it");
            }
            assertThat(restore(backup.file(), to).genesis().cluster()).isEqualTo(NEW);
            try (SingleNode node = new SingleNode(to)) {
                assertSame(node.read(), backup.view());
            }
            assertThat(DirectoryContent.of(to)).doesNotContainKey("half-a-file");
        }
    }

    @Test
    void completesRestoreInterruptedNearItsEnd() throws Exception {
        try (Backup backup = Backup.of(temporary.resolve("from"), 500)) {
            Path to = temporary.resolve("to");
            Created built = buildWithoutReplacing(backup.file(), to);
            Files.move(to.resolve("new-data.building"), to.resolve("new-data.complete"));
            assertThat(restoring(backup.file(), to))
                    .isEqualTo(new AlreadyCreated(built.genesis(), built.member(), true));
            assertThat(restoring(backup.file(), to))
                    .isEqualTo(new AlreadyCreated(built.genesis(), built.member(), false));
            try (SingleNode node = new SingleNode(to)) {
                assertSame(node.read(), backup.view());
            }
        }
    }

    @Test
    void rejectsDirectoryWithOtherFilesAndKeepsThem() throws Exception {
        try (Backup backup = Backup.of(temporary.resolve("from"), 20)) {
            Path to = temporary.resolve("to");
            buildWithoutReplacing(backup.file(), to);
            Files.writeString(to.resolve("letter.txt"), "dear");
            Map<String, byte[]> files = DirectoryContent.of(to);
            assertThatThrownBy(() -> restore(backup.file(), to))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("letter.txt");
            assertThat(DirectoryContent.of(to)).containsExactlyEntriesOf(files);
        }
    }

    private static Created buildWithoutReplacing(byte[] file, Path to) throws Exception {
        try (HeldDirectory held = Cluster.ENGINE.hold(to)) {
            return Replacement.build(
                    held, Cluster.ENGINE, FOUNDER, NEW, RevisionBump.NONE, Continuation.LIVE, reading(file));
        }
    }

    private static Created restore(byte[] file, Path to) throws Exception {
        return (Created) restoring(file, to);
    }

    private static RestoreResult restoring(byte[] file, Path to) throws Exception {
        return Restore.run(reading(file), Cluster.ENGINE, to, FOUNDER, NEW, RevisionBump.NONE, Continuation.LIVE);
    }

    private static SnapshotOrigin<IOException> reading(byte[] file) {
        return sink -> SnapshotFile.read(new ByteArrayInputStream(file), sink);
    }
}
