package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.HeldDirectory.Content;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryLock;
import dev.paxoskv.node.paxos.model.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the replacement of data. After a crash at any step, the directory has the old or the new data, or is rejected. */
@Tag("ci")
class HeldMvDirectoryTest {
    private static final StorageEngine ENGINE = new MvStoreEngine();
    private static final String KEPT = "before-recovery-1";

    @TempDir
    private Path directory;

    @TempDir
    private Path copies;

    private MemberId old = MemberId.NONE;
    private MemberId replacement = MemberId.NONE;

    /** Stops when the new data is complete, before any file is moved. */
    @BeforeEach
    void build() {
        old = format(directory);
        try (HeldDirectory held = ENGINE.hold(directory)) {
            replacement = format(held.beginReplacement());
        }
    }

    private static MemberId format(Path where) {
        try (NodeStorage storage = ENGINE.open(where, StorageOptions.defaults())) {
            return storage.member();
        }
    }

    @Test
    void replacesOldData() {
        try (HeldDirectory held = ENGINE.hold(directory)) {
            assertThat(held.content()).isEqualTo(Content.DATA);
            assertThat(held.replace()).contains(directory.resolve(KEPT));
        }
        assertThat(format(directory)).isEqualTo(replacement);
        assertThat(format(directory.resolve(KEPT))).isEqualTo(old);
        assertThat(directory.resolve(HeldMvDirectory.MOVING)).doesNotExist();
    }

    /** The node could not open files of root. */
    @Test
    void rejectsRootIfNodeRunsAsAnotherUser() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "skipped: only root can change the owner of files");
        Files.setOwner(
                directory.resolve(DirectoryLock.FILE_NAME),
                directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("daemon"));
        assertThatThrownBy(() -> ENGINE.hold(directory))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("sudo -u daemon");
    }

    @Test
    void opensOldDataAndDiscardsNewDataBeforeFirstMove() throws IOException {
        rename(HeldMvDirectory.BUILDING, HeldMvDirectory.COMPLETE);
        assertThat(format(directory)).isEqualTo(old);
        try (HeldDirectory held = ENGINE.hold(directory)) {
            assertThat(held.content()).isEqualTo(Content.DATA);
            assertThat(held.beginReplacement()).isEmptyDirectory();
        }
        assertThat(directory.resolve(HeldMvDirectory.COMPLETE)).doesNotExist();
        assertThat(format(directory)).isEqualTo(old);
    }

    @Test
    void rejectsOpenDuringMoveAndResumesReplacement() throws IOException {
        List<Path> oldFiles = files(directory);
        rename(HeldMvDirectory.BUILDING, HeldMvDirectory.COMPLETE);
        Files.createDirectory(directory.resolve(KEPT));
        for (Path file : oldFiles.reversed()) {
            move(file, KEPT);
            assertHalfReplaced();
        }
        rename(HeldMvDirectory.COMPLETE, HeldMvDirectory.MOVING);
        assertHalfReplaced();
        List<Path> newFiles = files(directory.resolve(HeldMvDirectory.MOVING));
        for (Path file : newFiles.subList(0, newFiles.size() - 1)) {
            move(file, "");
            assertHalfReplaced();
        }
        try (HeldDirectory held = ENGINE.hold(directory)) {
            held.replace();
        }
        assertThat(format(directory)).isEqualTo(replacement);
        assertThat(format(directory.resolve(KEPT))).isEqualTo(old);
    }

    /** Asserts that a node cannot open the directory, and that the replacement can be completed in a copy. */
    private void assertHalfReplaced() throws IOException {
        assertThatThrownBy(() -> ENGINE.open(directory, StorageOptions.defaults()))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("paxoskv recover");
        Path copy = Files.createTempDirectory(copies, "copy");
        copy(directory, copy);
        try (HeldDirectory held = ENGINE.hold(copy)) {
            assertThat(held.content()).isEqualTo(Content.HALF_REPLACED);
            assertThatThrownBy(held::beginReplacement).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(held::abandonReplacement).isInstanceOf(IllegalStateException.class);
            assertThat(held.replace()).contains(copy.resolve(KEPT));
        }
        assertThat(format(copy)).isEqualTo(replacement);
        assertThat(format(copy.resolve(KEPT))).isEqualTo(old);
    }

    @Test
    void createsDataInEmptyDirectory() throws IOException {
        Path empty = Files.createDirectory(directory.resolve("empty"));
        MemberId first;
        try (HeldDirectory held = ENGINE.hold(empty)) {
            assertThat(held.content()).isEqualTo(Content.EMPTY);
            first = format(held.beginReplacement());
            assertThat(held.content()).isEqualTo(Content.UNFINISHED);
        }
        assertThatThrownBy(() -> ENGINE.open(empty, StorageOptions.defaults())).hasMessageContaining("interrupted");
        try (HeldDirectory held = ENGINE.hold(empty)) {
            assertThat(held.replace()).isEmpty();
        }
        assertThat(format(empty)).isEqualTo(first);
    }

    @Test
    void rejectsFilesOfOtherPrograms() throws IOException {
        Path foreign = Files.createDirectory(directory.resolve("foreign"));
        Files.writeString(foreign.resolve("letter.txt"), "dear");
        try (HeldDirectory held = ENGINE.hold(foreign)) {
            assertThatThrownBy(held::content)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("letter.txt");
        }
    }

    @Test
    void rejectsOtherOpensWhileHeld() {
        try (HeldDirectory held = ENGINE.hold(directory)) {
            held.open(StorageOptions.defaults()).close();
            assertThatThrownBy(() -> ENGINE.open(directory, StorageOptions.defaults()))
                    .hasMessageContaining("in use");
            assertThatThrownBy(() -> ENGINE.hold(directory)).hasMessageContaining("in use");
        }
        assertThat(format(directory)).isEqualTo(old);
    }

    /** Returns the data files, the store file last. */
    private static List<Path> files(Path in) throws IOException {
        try (Stream<Path> files = Files.list(in)) {
            List<Path> found = files.filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith(DirectoryLock.FILE_NAME))
                    .sorted(Comparator.comparing((Path file) -> file.endsWith(StoreFile.NAME))
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
            assertThat(found).hasSizeGreaterThan(1);
            assertThat(found.getLast()).hasFileName(StoreFile.NAME);
            return found;
        }
    }

    private void rename(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to));
    }

    private void move(Path file, String to) throws IOException {
        Files.move(file, directory.resolve(to).resolve(file.getFileName()));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                if (!each.equals(from)) {
                    Files.copy(each, to.resolve(from.relativize(each)));
                }
            }
        }
    }
}
