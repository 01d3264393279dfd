package dev.paxoskv.node.insight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.host.HostFeature.Missing;
import dev.paxoskv.node.insight.HostReport.Received;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostReportTest {
    private static final long NOW = 1_800_000_000_000L;

    private static Received clock(String member, long leadMillis) {
        return new Received(member, new HostReport(NOW + leadMillis, List.of()), NOW, NOW);
    }

    private static List<String> problems(Received... reports) {
        return HostReport.notices(List.of(reports)).map(Alarm::problem).toList();
    }

    @Test
    void namesTheClockThatDiffersFromMostOthers() {
        assertThat(problems(clock("a", 0), clock("b", 3), clock("c", 480_000)))
                .containsExactly("The clock of c is 8m0s ahead of the clock of b.");
        assertThat(problems(clock("a", 0), clock("b", 480_000), clock("c", 480_003)))
                .containsExactly("The clock of a is 8m0s behind the clock of b.");
        assertThat(problems(clock("a", 0), clock("b", -5000)))
                .containsExactly("The clock of a is 5s ahead of the clock of b.");
    }

    @Test
    void toleratesOneSecond() {
        assertThat(problems(clock("a", -1000), clock("b", 0), clock("c", 1000))).isEmpty();
        assertThat(problems(clock("a", -1001), clock("b", 0), clock("c", 1001))).hasSize(2);
        assertThat(problems(clock("a", 0))).isEmpty();
        assertThat(problems()).isEmpty();
    }

    @Test
    void aSlowAnswerIsNoSkew() {
        for (long readAfter : List.of(0L, 4000L)) {
            Received slow = new Received("c", new HostReport(NOW + readAfter, List.of()), NOW, NOW + 4000);
            assertThat(problems(clock("a", 0), clock("b", 0), slow)).isEmpty();
        }
        Received slowAndWrong = new Received("c", new HostReport(NOW + 6000, List.of()), NOW, NOW + 4000);
        assertThat(problems(clock("a", 0), clock("b", 0), slowAndWrong)).hasSize(1);
    }

    @Test
    void membersThatLackTheSameFeatureShareANotice() {
        HostReport lacking = new HostReport(NOW, List.of(new Missing("gear", "a gear, so it is slow", "Add one.")));

        assertThat(HostReport.notices(List.of(
                        new Received("a", lacking, NOW, NOW), clock("b", 0), new Received("c", lacking, NOW, NOW))))
                .containsExactly(Alarm.warning(
                        "host_lacks_gear", "On a, c, the node runs without a gear, so it is slow.", "Add one."));
    }
}
