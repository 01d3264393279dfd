package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderSpeedTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a slow disk                       | 10000 |   1 | false | 1000 |   1 | false | true
            a disk that is not much slower    |  9999 |   1 | false | 1000 |   1 | false | false
            a disk that is fast enough        |  1999 |   1 | false |   10 |   1 | false | false
            an unknown disk                   | 10000 |   1 | false |    0 |   1 | false | false
            a slow disk at the same distance  | 10000 | 200 | false | 1000 | 200 | false | true
            a slow disk, but the other is far | 10000 |   1 | false | 1000 | 200 | false | false
            a slow disk, and a short stall    | 10000 |   1 | false | 1000 |  80 | false | true
            a slow disk, and unknown links    | 10000 |   1 | false | 1000 |   0 | false | true
            bad links                         |  1000 | 200 | true  | 1000 |  50 | false | true
            a steady distance                 |  1000 | 200 | false | 1000 |   1 | false | false
            bad links, but the other is far   |  1000 | 200 | true  | 1000 |  51 | false | false
            bad links at both                 |  1000 | 400 | true  | 1000 |  90 | true  | false
            bad links, and unknown ones       |  1000 | 200 | true  | 1000 |   0 | false | false
            bad links, and a slow other disk  |  1000 | 200 | true  | 90000 |  1 | false | false
            """)
    void weighsDiskAndLinks(
            String what,
            long write,
            int quorum,
            boolean bad,
            long otherWrite,
            int otherQuorum,
            boolean otherBad,
            boolean slower) {
        LeaderSpeed other = new LeaderSpeed(otherWrite, otherQuorum, otherBad);

        assertThat(new LeaderSpeed(write, quorum, bad).isSlowerThan(other, LeaderSpeed.SLOW_FACTOR))
                .as(what)
                .isEqualTo(slower);
    }
}
