package dev.paxoskv.node.data.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some clients of etcd end their backup at the first part after which no bytes remain. */
class RemainingBytesTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 50, 100, 1000})
    void bytesRemainUntilTheLastPartWhateverTheEstimate(int percentOfSize) {
        Sample sample = new Sample(new MemoryStateStore(), 1, 200, 10_000).fill();
        try (FrameSource source = sample.capture()) {
            long size = Snapshots.file(source).length;
            long expected = size * percentOfSize / 100;
            SnapshotStream stream = new SnapshotStream(source);
            while (stream.bytes() < size) {
                assertThat(stream.remainingBytes(expected))
                        .isPositive()
                        .isGreaterThanOrEqualTo(expected - stream.bytes())
                        .isLessThanOrEqualTo(Math.max(expected, size) - stream.bytes());
                assertThat(stream.next()).isNotNull();
            }
            assertThat(stream.remainingBytes(expected)).isZero();
        }
    }
}
