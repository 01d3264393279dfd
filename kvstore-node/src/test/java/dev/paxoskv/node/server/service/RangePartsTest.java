package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangePartsTest {
    @ParameterizedTest
    @CsvSource({"256, 19, 60, 256", "256, 20, 60, 512", "4096, 20, 60, 4096", "4096, 0, 60, 2048", "512, 20, 4, 512"})
    void piecesGrowOnlyWhileTheyWaitAndFitTheirRoom(int lastKib, long waitedMillis, int messageMib, int nextKib) {
        long waited = TimeUnit.MILLISECONDS.toNanos(waitedMillis);

        assertThat(RangeParts.nextPieceBytes(lastKib << 10, waited, messageMib << 20))
                .isEqualTo(nextKib << 10);
    }
}
