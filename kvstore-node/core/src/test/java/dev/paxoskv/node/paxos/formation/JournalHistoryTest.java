package dev.paxoskv.node.paxos.formation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.formation.JournalHistory.State;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class JournalHistoryTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId OTHER = new MemberId(2);

    private static JournalHistory started(State file, long process, long journalEnd) {
        JournalHistory history = new JournalHistory(SELF, file, process, journalEnd);
        history.saved();
        return history;
    }

    @Test
    void detectsAShorterJournalAndRemembersIt() {
        JournalHistory history = started(State.empty(), 7, 100);
        history.heard(history.own(200), 200);
        assertThat(history.isRolledBack()).isFalse();
        history.heard(history.own(201), 200);
        assertThat(started(history.state(), 8, 200).isRolledBack()).isTrue();
    }

    @Test
    void detectsACopyThatHasGrownAndRestartedAgainAndAgain() {
        JournalHistory original = started(State.empty(), 7, 100);
        JournalHistory copy = started(original.state(), 8, 150);
        for (int process = 9; process < 1000; process++) {
            copy = started(copy.state(), process, 900);
        }
        copy.heard(original.own(150), 900);
        assertThat(copy.isRolledBack()).isFalse();
        copy.heard(original.own(151), 900);
        assertThat(copy.isRolledBack()).isTrue();
    }

    @Test
    void keepsTheEvidenceBesideLaterMarksUntilTheMemberIsRemoved() {
        JournalHistory history = started(State.empty(), 7, 100);
        JournalMark evidence = new JournalMark(OTHER, 200, 1);
        JournalMark later = new JournalMark(OTHER, 900, 2);
        List.of(evidence, new JournalMark(OTHER, 199, 1), later).forEach(mark -> history.heard(mark, 100));
        assertThat(history.marks()).containsExactly(evidence, later);
        history.removed(List.of(OTHER));
        history.heard(later, 100);
        assertThat(history.marks()).isEmpty();
    }

    @Test
    void noOldMarkRaisesAnAlarmWhenSavesFailOrTheFileIsLost() {
        SplittableRandom random = new SplittableRandom(1);
        List<JournalMark> sent = new ArrayList<>();
        State file = State.empty();
        long end = 1;
        for (int process = 1; process < 1500; process++) {
            JournalHistory history = new JournalHistory(SELF, process == 200 ? State.empty() : file, process, end);
            if (random.nextInt(4) > 0) {
                file = history.state();
                if (random.nextBoolean()) {
                    history.saved();
                }
            }
            end += random.nextInt(3);
            sent.add(history.own(end));
            for (JournalMark mark : sent) {
                history.heard(mark, end);
            }
            assertThat(history.isRolledBack()).as("process %d", process).isFalse();
        }
        assertThat(file.writers()).hasSizeBetween(255, 256);
    }
}
