package dev.paxoskv.node.platform.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeTest {
    @TempDir
    Path directory;

    private long totalBytes;

    /** A directory on a volume without free space, whose size the test chooses. */
    private Volume withoutFreeSpace() {
        return new Volume(new File(directory.toString()) {
            private static final long serialVersionUID = 1;

            @Override
            public long getUsableSpace() {
                return 0;
            }

            @Override
            public long getTotalSpace() {
                return totalBytes;
            }
        });
    }

    @Test
    void anOrdinaryVolumeReportsItsSpace() throws IOException {
        assertThat(new Volume(directory).freeBytes())
                .isBetween(1L, directory.toFile().getTotalSpace());
    }

    @Test
    void aVolumeWithoutASizeIsNotFull() throws IOException {
        assertThat(withoutFreeSpace().freeBytes()).isEqualTo(Volume.UNKNOWN_FREE_BYTES);
    }

    @Test
    void aFullVolumeDoesNotBecomeUnlimitedWhenItStopsAnswering() throws IOException {
        Volume volume = withoutFreeSpace();
        totalBytes = 1 << 20;
        assertThat(volume.freeBytes()).isZero();

        totalBytes = 0;
        assertThatIOException().isThrownBy(volume::freeBytes);
    }

    @Test
    void aDeletedDirectoryIsAnError() {
        assertThatIOException().isThrownBy(new Volume(directory.resolve("deleted"))::freeBytes);
    }
}
