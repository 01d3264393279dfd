package dev.paxoskv.node.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangePiecesTest {
    @ParameterizedTest
    @CsvSource({"256, 19, 60, 256", "256, 20, 60, 512", "4096, 20, 60, 4096", "4096, 0, 60, 2048", "512, 20, 4, 512"})
    void piecesGrowOnlyWhileTheyWaitAndFitTheirRoom(int lastKib, long waitedMillis, int messageMib, int nextKib) {
        long waited = TimeUnit.MILLISECONDS.toNanos(waitedMillis);

        assertThat(RangePieces.nextPieceBytes(lastKib << 10, waited, messageMib << 20))
                .isEqualTo(nextKib << 10);
    }
}
