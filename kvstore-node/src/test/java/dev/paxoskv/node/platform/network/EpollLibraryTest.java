package dev.paxoskv.node.platform.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EpollLibraryTest {
    @Test
    void usesTheVolumeOfTheDataOnlyWithoutATemporaryDirectory(@TempDir Path temporary, @TempDir Path volume) {
        Path data = volume.resolve("new/n1");

        assertThat(EpollLibrary.directory(temporary, data)).contains(temporary);
        assertThat(EpollLibrary.directory(temporary.resolve("missing"), data)).contains(volume);
        assertThat(temporary).isEmptyDirectory();
        assertThat(volume).isEmptyDirectory();
    }
}
