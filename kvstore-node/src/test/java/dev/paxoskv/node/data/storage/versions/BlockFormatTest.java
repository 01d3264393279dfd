package dev.paxoskv.node.data.storage.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.statemachine.store.Version;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BlockFormatTest {
    private static final int ROUNDS = 1_000;
    private static final int MAX_VERSIONS = 10;

    private final Random random = new Random(1);

    /** The last value reaches to the end of the block, so a wrong size of the block would change it. */
    @Test
    void decodesEncodedVersions() {
        for (int round = 0; round < ROUNDS; round++) {
            List<StoredVersion> versions = new ArrayList<>();
            for (long change = 1; change <= 1 + round % MAX_VERSIONS; change++) {
                versions.add(new StoredVersion(change, bytes(), version()));
            }
            byte[] block = BlockFormat.encode(versions);
            assertThat(BlockFormat.isIntact(ByteBuffer.wrap(block), 1, false)).isTrue();
            assertThat(BlockFormat.count(block)).isEqualTo(versions.size());
            for (int i = 0; i < versions.size(); i++) {
                StoredVersion decoded = BlockFormat.stored(block, i);
                assertThat(decoded.change()).isEqualTo(versions.get(i).change());
                assertThat(decoded.key()).isEqualTo(versions.get(i).key());
                assertThat(decoded.version()).isEqualTo(versions.get(i).version());
            }
        }
    }

    @Test
    void encodingMatchesExistingBlocks() {
        Version version = new Version(7, 0, 6, 2, 300, new byte[] {'v'});
        byte[] block = BlockFormat.encode(List.of(new StoredVersion(5, new byte[] {'k'}, version)));
        assertThat(HexFormat.of().formatHex(block))
                .isEqualTo("6bc6fd91" + "00000001" + "0000000000000005" + "00000000" + "00000018" + "016b" + "07" + "00"
                        + "06" + "02" + "ac02" + "76");
    }

    private Version version() {
        return new Version(number(), random.nextInt(1_000), number(), number(), number(), bytes());
    }

    /** Returns numbers of all sizes, also negative ones. */
    private long number() {
        return random.nextLong() >>> random.nextInt(Long.SIZE);
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(300)];
        random.nextBytes(bytes);
        return bytes;
    }
}
