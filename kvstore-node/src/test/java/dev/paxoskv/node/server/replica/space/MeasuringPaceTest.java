package dev.paxoskv.node.server.replica.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeasuringPaceTest {

    private final MeasuringPace pace = new MeasuringPace();

    @ParameterizedTest
    @CsvSource({
        "256, 511, false, 1000",
        "256, 512, false, 200",
        "1, 15, false, 1000",
        "1, 16, false, 200",
        "256, 1, true, 200"
    })
    void onlyMuchOrUrgentDataEndsALongPause(long reserveMebibytes, long kibibytes, boolean isUrgent, long pause) {
        SpaceStatus status = status(0, reserveMebibytes << 20);
        for (int i = 0; i < 5; i++) {
            pace.writing(status, 10_000, false);
            pace.pauseNanos(status, 200);
        }

        assertThat(pace.writing(status, kibibytes << 9, false)).isFalse();
        assertThat(pace.writing(status, kibibytes << 9, isUrgent)).isEqualTo(pause == 200);
        assertThat(pace.pauseNanos(status, 200)).isEqualTo(pause);
    }

    @Test
    void measuresANearlyFullVolumeOften() {
        assertThat(pace.pauseNanos(status(1 << 30, 1), 200)).isEqualTo(20);
    }

    private static SpaceStatus status(long used, long reserve) {
        return new SpaceStatus(SpaceStatus.State.OK, 0, used, 1 << 30, reserve, List.of());
    }
}
