package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.ElectionCause.Reason;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that timeouts grow with slow disks and peers, and return to their usual length. */
class BackoffTest {
    private static final Tuning TUNING = Tuning.defaults();

    private final DiskLatency disk = new DiskLatency();
    private long writes;

    @Test
    void aSlowWriteIsRememberedUntilTheDiskHasBeenFastForAWhile() {
        write(150);
        assertThat(disk.patience(TUNING)).isEqualTo(450);
        write(100_000);
        assertThat(disk.patience(TUNING)).isEqualTo(64L * TUNING.electionTicks());
        for (int i = 0; i < 6_000; i++) {
            write(1);
        }
        assertThat(disk.patience(TUNING)).isEqualTo(3);
    }

    private void write(int ticks) {
        disk.issued(++writes, List.of());
        for (int i = 0; i < ticks; i++) {
            disk.tick();
        }
        disk.completed(writes, ticks * 20_000L);
    }

    @Test
    void onlyStallsInCloseSuccessionExtendTheTimeout() {
        Stalls once = Stalls.NONE.answered(TUNING, 0, 0, 100);
        assertThat(once.patience()).isZero();
        assertThat(once.answered(TUNING, 180, 180, 280).patience()).isZero();
        Stalls twice = once.answered(TUNING, 105, 105, 205);
        assertThat(twice.patience()).isEqualTo(200);
        assertThat(twice.answered(TUNING, 310, 305, 310)).isEqualTo(Stalls.NONE);
    }

    @Test
    void onlyAShortPauseOfADeposedLeaderExtendsTheTimeout() {
        MemberId member = new MemberId(1);
        LeaderPauses pauses = new LeaderPauses(TUNING);
        pauses.answered(member, true, 5, 0, 30);
        pauses.deposed(member);
        pauses.answered(member, false, 105, 100, 300); // an outage
        pauses.deposed(member);
        pauses.answered(member, false, 429, 400, 430); // a restart
        assertThat(pauses.patience(430)).isZero();

        pauses.deposed(member);
        pauses.answered(member, false, 505, 500, 530);
        pauses.answered(new MemberId(2), true, 9_985, 9_980, 10_000);
        assertThat(pauses.patience(25_000)).isEqualTo(60);
        assertThat(pauses.patience(25_001)).isZero();
    }

    @Test
    void aLeaderResetsTheFailedBallots() {
        BallotHistory history = new BallotHistory(TUNING);
        for (int round = 1; round <= 3; round++) {
            history.replaced(new Ballot(round, new MemberId(1)), Reason.SILENCE);
        }
        assertThat(history.failedBallots()).isEqualTo(2);
        history.succeeded();
        history.replaced(new Ballot(4, new MemberId(2)), Reason.SILENCE);
        assertThat(history.failedBallots()).isZero();
    }
}
