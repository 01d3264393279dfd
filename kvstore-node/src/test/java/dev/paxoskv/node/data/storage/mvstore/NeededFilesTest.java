package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryDisk;
import dev.paxoskv.node.data.storage.mvstore.journal.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NeededFilesTest {
    @TempDir
    Path root;

    private int batches;
    private Path data;
    private NodeStorage storage;

    @BeforeEach
    void openWithSeveralSegments() throws IOException {
        data = root.resolve("data");
        storage = new MvStoreEngine()
                .open(data, new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE));
        storage.form(Workload.GENESIS);
        while (segments().size() < 2) {
            storage.append(Workload.batch(++batches));
        }
        assertThat(storage.missingFile()).isEmpty();
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private List<Path> segments() throws IOException {
        return new DirectoryDisk(data)
                .list().stream().filter(Segment::isName).map(data::resolve).toList();
    }

    private void replaceWithCopy(Path file) throws IOException {
        Files.move(Files.copy(file, root.resolve("copy")), file, StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void missesEachNeededFileUntilItIsBack() throws IOException {
        for (Path file : List.of(
                data.resolve(StoreFile.NAME), segments().getFirst(), segments().getLast())) {
            Path aside = Files.move(file, root.resolve("aside"));
            assertThat(storage.missingFile()).contains(file.toString());
            Files.move(aside, file);
            assertThat(storage.missingFile()).isEmpty();
        }
    }

    @Test
    void aCopyCannotReplaceAFileThatIsBeingWritten() throws IOException {
        replaceWithCopy(segments().getFirst());
        assertThat(storage.missingFile()).isEmpty();
        for (Path file : List.of(segments().getLast(), data.resolve(StoreFile.NAME))) {
            replaceWithCopy(file);
            assertThat(storage.missingFile()).contains(file.toString());
        }
    }

    @Test
    void findsAMovedDirectoryThroughALink() throws IOException {
        Path moved = Files.move(data, root.resolve("moved"));
        assertThat(storage.missingFile()).isPresent();
        Files.createSymbolicLink(data, moved);
        assertThat(storage.missingFile()).isEmpty();
    }

    @Test
    void doesNotMissReleasedSegments() throws IOException {
        Path first = segments().getFirst();
        while (Files.exists(first)) {
            storage.append(Workload.batch(++batches));
            long applied = storage.recovered().chosenUpTo();
            storage.checkpoint(applied).join();
            storage.truncate(applied);
        }
        assertThat(storage.missingFile()).isEmpty();
    }

    @Test
    void anOlderJournalTakesNoFurtherWrite() throws IOException {
        Path last = segments().getLast();
        byte[] old = Files.readAllBytes(last);
        storage.append(Workload.batch(++batches));
        Files.write(last, old);
        assertThatThrownBy(() -> storage.append(Workload.batch(++batches))).hasMessageContaining("overwritten");
        assertThat(storage.missingFile()).contains(last.toString());
    }

    @Test
    void noticesEachTruncatedFile() throws IOException {
        for (Path file : List.of(segments().getLast(), segments().getFirst(), data.resolve(StoreFile.NAME))) {
            Files.write(file, new byte[0]);
            assertThat(storage.missingFile()).contains(file.toString());
        }
    }

    @Test
    void backupsAndNewAttributesAreHarmless() throws IOException {
        for (Path file : List.of(segments().getLast(), data.resolve(StoreFile.NAME))) {
            Files.copy(file, root.resolve("backup"), StandardCopyOption.REPLACE_EXISTING);
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
            assertThat(file.toFile().setReadOnly()).isTrue();
        }
        storage.append(Workload.batch(++batches));
        assertThat(storage.missingFile()).isEmpty();
    }
}
