package dev.paxoskv.node.tools.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BenchWorkTest {

    @Test
    void keysAreNumberedAndOfOneLength() {
        KeySpace space = new KeySpace(1000, 16, 1);

        assertThat(new String(space.key(0), US_ASCII)).isEqualTo("bench/0000000000");
        assertThat(new String(space.key(123_456_789), US_ASCII)).isEqualTo("bench/0123456789");
    }

    @Test
    void randomKeysStayInTheSpaceAndReachAllOfIt() {
        KeySpace space = new KeySpace(10, 16, 1);
        SplittableRandom random = new SplittableRandom(2);
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < 1000; i++) {
            seen.add(new String(space.randomKey(random), US_ASCII));
        }

        assertThat(seen).hasSize(10).contains("bench/0000000000", "bench/0000000009");
    }

    @Test
    void valuesHaveTheirSizeAndDiffer() {
        KeySpace space = new KeySpace(10, 256, 1);
        SplittableRandom random = new SplittableRandom(2);

        assertThat(space.randomValue(random)).hasSize(256).isNotEqualTo(space.randomValue(random));
    }

    @Test
    void theMixIsNineGetsToOnePut() {
        KeySpace space = new KeySpace(10, 16, 1);
        SplittableRandom random = new SplittableRandom(3);
        int puts = 0;
        for (int i = 0; i < 10_000; i++) {
            if (Workload.MIX.next(random, space) instanceof BenchOperation.Put) {
                puts++;
            }
        }

        assertThat(puts).isCloseTo(1000, within(100));
    }

    @Test
    void aRangeHoldsAsManyKeysAsItReturnsAndAPageEndsWithTheLastKey() {
        KeySpace space = new KeySpace(1000, 16, 1);
        SplittableRandom random = new SplittableRandom(4);
        int pages = 0;
        for (int i = 0; i < 1000; i++) {
            BenchOperation.Range range = (BenchOperation.Range) Workload.RANGE.next(random, space);

            assertThat(number(range.to()) - number(range.from())).isEqualTo(100);
            assertThat(number(range.to())).isLessThanOrEqualTo(1000);
            assertThat(range.limit()).isEqualTo(100);
            if (Workload.PAGE.next(random, space) instanceof BenchOperation.Page page) {
                assertThat(number(page.to())).isEqualTo(1000);
                assertThat(number(page.from())).isLessThanOrEqualTo(900);
                assertThat(page.limit()).isEqualTo(100);
                pages++;
            }
        }
        assertThat(pages).as("the other operations are puts").isGreaterThan(950);
    }

    private static int number(byte[] key) {
        return Integer.parseInt(new String(key, US_ASCII).substring("bench/".length()));
    }
}
