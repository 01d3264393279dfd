package dev.paxoskv.node.server.replica.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InstallSpaceCheckTest {
    private boolean hasRoom = true;
    private long seconds;
    private final InstallSpaceCheck room =
            new InstallSpaceCheck(() -> hasRoom, () -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void resumesAsSoonAsAFullVolumeHasSpace() {
        hasRoom = false;
        assertThat(room.isPaused()).as("paused before the first attempt").isFalse();
        assertThatIOException().isThrownBy(room::require);
        seconds += 3600;
        assertThat(room.isPaused()).isTrue();
        hasRoom = true;
        assertThat(room.isPaused()).isFalse();
    }

    @Test
    void pausesGrowWhileTheStateDoesNotFit() {
        assertThat(Stream.generate(this::failAndWait).limit(8)).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
        room.installed();
        assertThat(failAndWait()).isEqualTo(1);
    }

    /** Reports a failure twice, as the fetcher does, and returns the length of the pause in seconds. */
    private long failAndWait() {
        room.ranOut();
        room.ranOut();
        long start = seconds;
        while (room.isPaused()) {
            seconds++;
        }
        return seconds - start;
    }
}
