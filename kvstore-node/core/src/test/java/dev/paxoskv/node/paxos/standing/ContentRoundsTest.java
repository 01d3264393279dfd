package dev.paxoskv.node.paxos.standing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.ContentRounds.Progress;
import dev.paxoskv.node.paxos.standing.ContentRounds.Round;
import org.junit.jupiter.api.Test;

class ContentRoundsTest {
    private static final MemberId PEER = new MemberId(2);
    private static final Round FIRST = new Round(1, 7);
    private static final int NEVER = 10_000;

    private final ContentRounds rounds = new ContentRounds();

    @Test
    void aMemberWithoutAPartnerScansNothing() {
        rounds.heard(PEER, rounds.progress());
        rounds.heard(PEER, null);
        assertThat(secondsUntilRound(5)).isEqualTo(NEVER);
    }

    @Test
    void thePauseBeginsWhenAllHaveFinished() {
        finishBeforePeer();
        for (int second = 0; second < 100; second++) {
            rounds.tick(7, 5);
        }
        rounds.heard(PEER, new Progress(FIRST, true));
        assertThat(secondsUntilRound(5)).isEqualTo(5);
        assertThat(rounds.open()).contains(new Round(2, 7));
    }

    @Test
    void aScanThatHangsDelaysTheOthersForAnHour() {
        finishBeforePeer();
        assertThat(secondsUntilRound(5)).isBetween(3600, 3605);
    }

    @Test
    void aRequestBeginsOneRound() {
        rounds.heard(PEER, rounds.progress());
        rounds.request();
        assertThat(secondsUntilRound(Long.MAX_VALUE)).isEqualTo(2);
        rounds.finished(FIRST);
        rounds.heard(PEER, rounds.progress());
        assertThat(secondsUntilRound(Long.MAX_VALUE)).isEqualTo(NEVER);
    }

    @Test
    void ofTwoRoundsThatBeginTogetherTheNewerRevisionWins() {
        rounds.heard(PEER, new Progress(FIRST, false));
        rounds.heard(new MemberId(3), new Progress(new Round(1, 8), false));
        rounds.heard(PEER, new Progress(FIRST, true));
        rounds.finished(FIRST);
        assertThat(rounds.open()).contains(new Round(1, 8));
    }

    private void finishBeforePeer() {
        rounds.heard(PEER, new Progress(FIRST, false));
        rounds.finished(FIRST);
    }

    private int secondsUntilRound(long pause) {
        int seconds = 0;
        while (seconds < NEVER && rounds.open().isEmpty()) {
            rounds.tick(7, pause);
            seconds++;
        }
        return seconds;
    }
}
