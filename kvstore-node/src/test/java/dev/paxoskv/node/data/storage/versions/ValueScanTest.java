package dev.paxoskv.node.data.storage.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ValueScanTest {
    private final HeapStateFile file = new HeapStateFile();
    private final List<byte[]> values = new ArrayList<>();

    private VersionStore open() {
        return new VersionStore(file, file.heads(), 8 << 20, BlockSizes.DEFAULT, () -> 0);
    }

    private VersionStore write(int bytes) {
        VersionStore store = open();
        for (int i = 1; i <= 51; i++) {
            values.add(new byte[bytes]);
            new Random(i).nextBytes(values.getLast());
            store.put(new byte[] {(byte) i}, new Version(i, 0, i, 1, 0, values.getLast()));
        }
        store.save();
        return store;
    }

    private void scan(VersionStore store) {
        VersionCursor cursor = store.range(new byte[0], null);
        for (byte[] value : values) {
            assertThat(cursor.next()).isTrue();
            byte[] target = new byte[value.length + 7];
            cursor.copyValue(target, 3);
            assertThat(target)
                    .isEqualTo(ByteBuffer.allocate(target.length).put(3, value).array());
        }
    }

    @Test
    void largeValuesComeFromTheCachesButDoNotEnterThem() {
        scan(write(2048));
        VersionStore restarted = open();
        scan(restarted);
        assertThat(restarted.cacheBytes()).isZero();

        assertThat(restarted.get(new byte[] {1})).isNotNull();
        file.remove(1);
        scan(restarted);
    }

    @Test
    void blocksOfSmallValuesAreCached() {
        write(2047);
        VersionStore restarted = open();
        scan(restarted);
        assertThat(restarted.cacheBytes()).isPositive();
    }

    @Test
    void aDamagedValueIsNotCopied() {
        write(6000);
        Objects.requireNonNull(file.get(1))[3000] ^= 1;
        assertThatThrownBy(() -> scan(open())).isInstanceOf(DamagedStateException.class);
    }
}
