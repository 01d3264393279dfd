package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.ElectionCause;
import dev.paxoskv.node.paxos.ElectionCause.Reason;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnnouncerTest {
    private static final Configuration MEMBERS = new Configuration(
            1,
            LongStream.rangeClosed(1, 3)
                    .mapToObj(id ->
                            new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id))
                    .toList());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            START             | this node has had no leader since its start 960 ms ago
            SILENCE           | n3 did not respond for 960 ms
            PROCESS_ENDED     | n3 refuses connections, and did not respond for 960 ms
            STEPPED_DOWN      | n3 stepped down or lost its quorum
            TRANSFER          | n3 transferred the leadership
            UNSEEN            | this node saw no fault of n3; see the log of n2
            OWN_PAUSE         | this node did not run for 960 ms
            OWN_QUORUM_LOST   | this node had no quorum for 960 ms
            OWN_DISK          | the disk of this node was too slow
            OWN_LINKS         | the links of this node were too slow
            PREEMPTED         | a member had promised a higher ballot
            PHASE_ONE_TIMEOUT | the previous ballot timed out
            """)
    void reasonsOfElectionsHaveNamesAndRealTimes(Reason reason, String text) {
        assertThat(describe(new MemberId(3), reason)).isEqualTo(text);
    }

    @Test
    void aCandidateThatLostDoesNotReportOnItself() {
        assertThat(describe(new MemberId(1), Reason.UNSEEN))
                .isEqualTo("a higher ballot preempted this node; see the log of n2");
    }

    @Test
    void aRemovedLeaderIsNamedByItsId() {
        MemberId removed = new MemberId(9);
        assertThat(describe(removed, Reason.TRANSFER)).isEqualTo("member " + removed + " transferred the leadership");
    }

    private static String describe(MemberId former, Reason reason) {
        return new Announcer("n1", new ReplicaListener() {}, Duration.ofMillis(60))
                .describe(new ElectionCause(new Ballot(5, new MemberId(2)), former, reason, 16), MEMBERS);
    }
}
