package dev.paxoskv.node.data.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {

    @Test
    void leavesNothingInADirectoryWhoseDataWasDeleted(@TempDir Path directory) throws IOException {
        HistoryFile file = new HistoryFile(directory);
        Path data = Files.createFile(directory.resolve("data"));
        file.writeBesideData(new byte[] {1});
        assertThat(file.read()).containsExactly(1);

        Files.delete(data);
        for (String history : List.of("still there", "deleted too")) {
            assertThatIOException().isThrownBy(() -> file.writeBesideData(new byte[] {2}));
            assertThat(directory).as(history).isEmptyDirectory();
        }
    }

    @Test
    void returnsOnlyWhatWasWritten(@TempDir Path directory) throws IOException {
        HistoryFile file = new HistoryFile(directory);
        assertThat(file.read()).isEmpty();
        Files.writeString(directory.resolve(HistoryFile.NEW), "left by a crash");
        file.write(new byte[] {1, 2, 3});
        assertThat(file.read()).containsExactly(1, 2, 3);

        Path path = directory.resolve(HistoryFile.NAME);
        byte[] whole = Files.readAllBytes(path);
        for (int at = 0; at < whole.length; at++) {
            Files.write(path, Arrays.copyOf(whole, at));
            assertThatIOException().isThrownBy(file::read);
            byte[] flipped = whole.clone();
            flipped[at] ^= 1;
            Files.write(path, flipped);
            assertThatIOException().isThrownBy(file::read);
        }
    }
}
