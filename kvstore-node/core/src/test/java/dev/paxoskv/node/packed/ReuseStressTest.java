package dev.paxoskv.node.packed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Readers in real threads never see space that the writer has freed and overwritten. */
@Timeout(120)
class ReuseStressTest {
    private static final int KEYS = 2_000;
    private static final int STEP = 100;

    /** The map has the keys from a first one on. */
    private record Shared(Snapshot snapshot, int first) {}

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static byte[] content(long number, int mostBytes) {
        byte[] content = new byte[mostBytes - (int) (number % 40)];
        Arrays.fill(content, (byte) number);
        return content;
    }

    private static void race(Pages pages, int rounds) {
        PackedMap map = new PackedMap((_, _) -> Lifetimes.ALIVE, pages);
        for (int i = 0; i < KEYS; i++) {
            map.put(key(i), content(i, 40));
        }
        AtomicReference<Shared> latest = new AtomicReference<>(new Shared(map.freeze(), 0));
        IntConsumer writer = round -> {
            for (int i = (round - 1) * STEP; i < round * STEP; i++) {
                map.remove(key(i));
                map.put(key(i + KEYS), content(i + (long) KEYS, 40));
            }
            map.shrink();
            latest.getAndSet(new Shared(map.freeze(), round * STEP)).snapshot.close();
        };
        Race.run(rounds, writer, () -> read(Objects.requireNonNull(latest.get())));
    }

    private static void read(Shared shared) {
        if (shared.snapshot.retain()) {
            try (Snapshot snapshot = shared.snapshot) {
                Cursor rows = snapshot.cursor(new byte[0], null);
                int next = shared.first;
                while (rows.next()
                        && Arrays.equals(rows.key(0), key(next))
                        && Arrays.equals(rows.value(), content(next, 40))) {
                    next++;
                }
                assertThat(next).isEqualTo(shared.first + KEYS);
            }
        }
    }

    @Test
    void snapshotsStayWhole() {
        race(new OverwrittenPages(), 2_000);
    }

    /** The planted fault keeps pages only for the latest snapshot, and forgets the readers of older ones. */
    @Test
    void theStressFindsAnEarlyReuse() {
        Pages early = new OverwrittenPages() {
            private @Nullable Snapshot latest;

            @Override
            void keepFor(Snapshot snapshot) {
                super.keepFor(snapshot);
                latest = snapshot;
            }

            @Override
            boolean isUnused(Snapshot snapshot) {
                return !snapshot.equals(latest);
            }
        };
        assertThatThrownBy(() -> race(early, 1_000_000)).isInstanceOf(CompletionException.class);
    }

    /** Each addition takes the slot that the readers are copying. */
    @Test
    void theCacheReturnsWholeContentOrNone() {
        PackedCache cache = new PackedCache(() -> 1 << 20);
        AtomicLong latest = new AtomicLong();
        IntConsumer writer = round -> {
            byte[] content = content(round, 4_000);
            cache.remove((int) latest.get(), round - 1L);
            latest.set((long) round << Integer.SIZE | cache.add(round, content));
        };
        Race.run(100_000, writer, () -> {
            long ticket = latest.get();
            long stamp = ticket >>> Integer.SIZE;
            byte[] found = stamp % 2 == 0
                    ? cache.get((int) ticket, stamp)
                    : cache.read(
                            (int) ticket,
                            stamp,
                            bytes -> ByteBuffer.allocate(bytes.remaining())
                                    .put(bytes)
                                    .array());
            assertThat(found == null || Arrays.equals(found, content(stamp, 4_000)))
                    .isTrue();
        });
    }
}
