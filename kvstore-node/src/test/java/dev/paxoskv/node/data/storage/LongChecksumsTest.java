package dev.paxoskv.node.data.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class LongChecksumsTest {

    private final Random random = new Random(1);
    private final byte[] bytes = new byte[1 << 20];

    @Test
    void foldedContentHasTheChecksumOfTheJdkAfterAnyPrefix() {
        random.nextBytes(bytes);
        IntStream lengths = IntStream.concat(IntStream.range(209 * 8, 13_000), random.ints(50, 13_000, 1_000_000));
        for (int length : lengths.toArray()) {
            int prefix = random.nextInt(20);
            CRC32C folded = new CRC32C();
            folded.update(bytes, 0, prefix);

            LongChecksums.fold(folded, bytes, prefix, length);

            assertThat(folded.getValue()).as("%d bytes", length).isEqualTo(expected(0, prefix + length));
        }
    }

    @Test
    void onlyTheRemainingBytesOfABufferCount() {
        random.nextBytes(bytes);
        ByteBuffer slice = ByteBuffer.wrap(bytes).slice(3, 30_000).position(4).limit(20_004);
        for (ByteBuffer buffer : List.of(slice, slice.asReadOnlyBuffer())) {
            CRC32C crc = new CRC32C();

            LongChecksums.update(crc, buffer);

            assertThat(crc.getValue()).isEqualTo(expected(7, 20_000));
            assertThat(buffer.position()).isEqualTo(4);
        }
    }

    private long expected(int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return crc.getValue();
    }
}
