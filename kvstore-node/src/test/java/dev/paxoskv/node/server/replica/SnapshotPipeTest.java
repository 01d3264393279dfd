package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.snapshot.DecodedFrame;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the limit of the buffer between the fetch thread and the applier. */
class SnapshotPipeTest {
    private final SnapshotPipe pipe = new SnapshotPipe();

    @Test
    void framesUseRoomUntilTheyAreWritten() throws InterruptedException {
        DecodedFrame large = frame(SnapshotPipe.CAPACITY_BYTES - 1);
        DecodedFrame small = frame(1);
        pipe.add(large);
        assertThat(pipe.awaitRoom(0)).isTrue();
        pipe.add(small);
        assertThat(pipe.awaitRoom(0)).isFalse();

        assertThat(pipe.take()).containsExactly(large, small);
        assertThat(pipe.take()).isEmpty();
        assertThat(pipe.awaitRoom(0)).isFalse();
        pipe.release(large);
        assertThat(pipe.awaitRoom(0)).isTrue();
    }

    @Test
    void aClosedPipeKeepsNoFramesAndNobodyWaitsForIt() throws InterruptedException {
        pipe.add(frame(SnapshotPipe.CAPACITY_BYTES));
        pipe.close();
        pipe.add(frame(1));

        assertThat(pipe.take()).isEmpty();
        assertThat(pipe.awaitRoom(Long.MAX_VALUE)).isFalse();
    }

    private static DecodedFrame frame(int bytes) {
        return new DecodedFrame(List.of(), bytes, false, () -> {});
    }
}
