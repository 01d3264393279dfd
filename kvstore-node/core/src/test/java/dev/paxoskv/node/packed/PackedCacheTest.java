package dev.paxoskv.node.packed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackedCacheTest {
    private static final int MIB = 1 << 20;

    private long limit = MIB;
    private final PackedCache cache = new PackedCache(() -> limit);
    private long stamp;

    private record Added(int place, long stamp, byte[] content) {}

    private Added add(int bytes) {
        byte[] content = new byte[bytes];
        new Random(++stamp).nextBytes(content);
        return new Added(cache.add(stamp, content), stamp, content);
    }

    private List<Added> addAll(int count, int bytes) {
        return Stream.generate(() -> add(bytes)).limit(count).toList();
    }

    private boolean has(Added added) {
        byte[] found = cache.get(added.place, added.stamp);
        assertThat(found == null || Arrays.equals(found, added.content)).isTrue();
        return found != null;
    }

    private void shrinkCompletely() {
        while (cache.shrink()) {
            // the next step continues
        }
    }

    /** With odd seeds everything fits, and the cache must equal the list. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void hasAPartOfWhatWasAddedAndNothingElse(long seed) {
        Random random = new Random(seed);
        boolean fits = seed % 2 == 1;
        List<Added> model = new ArrayList<>();
        List<Added> removed = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            if (i % 1_000 == 0) {
                limit = fits ? 100L * MIB : random.nextInt(MIB);
                shrinkCompletely();
            }
            model.add(add(random.nextInt(1 << random.nextInt(14))));
            assertThat(has(model.get(random.nextInt(model.size()))) || !fits).isTrue();
            if (random.nextInt(3) == 0) {
                removed.add(model.remove(random.nextInt(model.size())));
                cache.remove(removed.getLast().place, removed.getLast().stamp);
            }
            assertThat(cache.bytes()).isLessThanOrEqualTo(limit);
        }
        assertThat(removed).noneMatch(this::has);
    }

    @Test
    void keepsWhatIsRead() {
        List<Added> read = addAll(500, 200);
        for (int i = 0; i < 50; i++) {
            assertThat(read).allMatch(this::has);
            addAll(500, 200);
        }
    }

    @Test
    void givesItsSpaceToAnotherSize() {
        addAll(10_000, 200);
        assertThat(addAll(100, 3_000)).allMatch(this::has);
    }

    @Test
    void followsTheSizeOfItsContent() {
        limit = 64L * MIB;
        List<Added> all = addAll(10_000, 1_000);
        assertThat(cache.bytes()).isBetween(10_000_000L, 11_000_000L);
        all.stream().filter(each -> each.stamp % 50 > 0).forEach(each -> cache.remove(each.place, each.stamp));
        shrinkCompletely();
        assertThat(cache.bytes()).isLessThan(3L * MIB);
    }

    @Test
    void ignoresWhatAReaderMakesOfContentThatLeavesMeanwhile() {
        Added first = add(100);
        Integer result = cache.read(first.place, first.stamp, bytes -> {
            cache.remove(first.place, first.stamp);
            assertThat(add(100).place).isEqualTo(first.place);
            return bytes.getInt();
        });
        assertThat(result).isNull();
    }
}
