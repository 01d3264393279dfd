package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.replica.space.SpaceStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogHoldTest {

    private SpaceStatus space = SpaceStatus.UNLIMITED;
    private long nanos;
    private final LogHold hold = new LogHold(() -> space, () -> nanos);

    @Test
    void theSlowerOfTwoArchiversDecidesUntilItIsGone() {
        hold.keep(100);
        hold.keep(900);
        nanos += LogHold.PERIOD.toNanos();
        hold.keep(901);
        assertThat(hold.wanted().above()).isEqualTo(99);

        nanos += LogHold.PERIOD.toNanos();
        hold.keep(902);
        assertThat(hold.wanted().above()).isEqualTo(900);
    }

    @Test
    void endsWithoutRequests() {
        hold.keep(100);
        nanos += LogHold.PATIENCE.toNanos();

        assertThat(hold.wanted()).isEqualTo(LogTail.Wanted.NOTHING);
    }

    @Test
    void givesWayBeforeTheMemberRejectsWrites() {
        hold.keep(100);
        space = new SpaceStatus(SpaceStatus.State.OK, 500, 950, 1_000, 100, List.of());

        assertThat(hold.wanted()).isEqualTo(LogTail.Wanted.NOTHING);
    }

    @Test
    void theLogIsTruncatedBeyondTheLimit() {
        LogTail tail = new LogTail(new ReplicaOptions.Tail(10, 1_000));
        hold.keep(1);
        for (long run = 0; run < 6; run++) {
            tail.add(run * LogTail.RUN + 1L, LogHold.MAX_BYTES / 4);
        }

        assertThat(tail.spare(Long.MAX_VALUE, hold.wanted())).isEqualTo(2 * LogTail.RUN - 1);
    }
}
