package dev.paxoskv.node.data.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.formation.JournalHistory;
import dev.paxoskv.node.paxos.formation.JournalMark;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Comparison;
import dev.paxoskv.node.paxos.standing.ContentComparison;
import dev.paxoskv.node.paxos.standing.Digest;
import dev.paxoskv.node.paxos.standing.OtherClusters;
import dev.paxoskv.node.paxos.standing.Standing;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StandingCodecTest {
    /** Release 0.5 wrote this for the state of the test. */
    private static final String RELEASED =
            "09ffffffffffffffff120b08041105000000000000001a1409feffffffffffffff100619070000000000000020012a0d080811f7ffffffffffffff1801320b09feffffffffffffff10083a1709fdffffffffffffff1203683a311a037768792001280142080a00000000000000490b0000000000000050015a09656c7365776865726560036801a20108feffffffffffffffaa010b080c11f3ffffffffffffffb20103683a32b80101";

    @Test
    void allEvidenceSurvivesButOnlyForItsMember() throws IOException {
        MemberId self = new MemberId(-1);
        MemberId other = new MemberId(-2);
        OtherClusters.Rival rival = new OtherClusters.Rival(new ClusterId(-3), List.of("h:1"), "why", true, true);
        Standing.State state = new Standing.State(
                new JournalHistory.State(new TreeMap<>(Map.of(4L, 5L)), List.of(new JournalMark(other, 6, 7)), true),
                new Comparison.State(List.of(new Digest(8, -9, true)), 3, new TreeMap<>(Map.of(other, 8L))),
                new ContentComparison.State(List.of(other), new ContentComparison.Hash(12, -13)),
                new OtherClusters.State(
                        List.of(rival),
                        List.of(new ClusterId(10)),
                        new OtherClusters.Predecessor(new ClusterId(11), List.of("h:2"), true),
                        true),
                true,
                "elsewhere");
        byte[] saved = StandingCodec.encode(self, state);

        assertThat(StandingCodec.decode(self, saved)).isEqualTo(state);
        assertThat(StandingCodec.decode(self, HexFormat.of().parseHex(RELEASED)))
                .isEqualTo(state);
        assertThat(StandingCodec.decode(other, saved)).isEqualTo(Standing.State.empty());
    }
}
