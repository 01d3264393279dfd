package dev.paxoskv.node.data.storage.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.packed.Race;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Readers in real threads see their view whole, while the applier overwrites, deletes, rolls back and compacts. */
@Timeout(120)
@Tag("ci")
class ConcurrentReadsTest {
    private static final int KEYS = 700;
    private static final byte[] FIRST_KEY = {};

    private final HeapStateFile file = new HeapStateFile();
    private long now;
    private final VersionStore store =
            new VersionStore(file, file.heads(), 1 << 16, new BlockSizes(1 << 10, 16, 8), () -> now);
    private volatile Published latest = new Published(store.publish(0), 0);

    private record Published(StateView view, int round) {}

    private static boolean exists(int key, int round) {
        return round > 0 && (key / 50 + round) % 7 < 3;
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static byte[] value(int key, int round) {
        return ByteBuffer.allocate(8 + key % 90).putInt(key).putInt(round).array();
    }

    private void write(int round, int shown) {
        for (int key = 0; key < KEYS; key++) {
            if (exists(key, round)) {
                store.put(key(key), new Version(round, key, 1, 1, 0, value(key, shown)));
            } else if (exists(key, round - 1)) {
                store.put(key(key), Version.tombstone(round, key));
            }
        }
    }

    private void apply(int round) {
        store.mark();
        write(round, -1);
        store.rollback();
        write(round, round);
        latest = new Published(store.publish(round), round);
        store.save();
        now += OpenViews.LIFE_NANOS;
        while (store.compact(100)) {
            // the next step continues
        }
    }

    private void read() {
        Published published = latest;
        StateView view = published.view;
        if (view.enter()) {
            VersionCursor keys = view.range(FIRST_KEY, null);
            int count = 0;
            for (int key = 0; key < KEYS; key++) {
                if (exists(key, published.round)) {
                    assertThat(keys.next() ? keys.version().value() : null).isEqualTo(value(key, published.round));
                    count++;
                }
            }
            assertThat(keys.next()).isFalse();
            assertThat(view.count(FIRST_KEY, null)).isEqualTo(count);
            for (VersionCursor all = view.versions(FIRST_KEY, Long.MAX_VALUE, null); all.next(); ) {
                count -= all.info().modRevision() == published.round
                                && !all.version().isTombstone()
                        ? 1
                        : 0;
            }
            assertThat(count).isZero();
            view.exit();
        }
    }

    @Test
    void viewsStayWhole() {
        Race.run(300, this::apply, this::read);
        store.checkInvariants();
    }
}
