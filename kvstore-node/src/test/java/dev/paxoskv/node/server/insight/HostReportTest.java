package dev.paxoskv.node.server.insight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.data.recovery.KeptData;
import dev.paxoskv.node.data.recovery.KeptData.Role;
import dev.paxoskv.node.platform.host.HostFeature.Missing;
import dev.paxoskv.node.server.insight.HostReport.Received;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostReportTest {
    private static final long NOW = 1_800_000_000_000L;

    private static Received clock(String member, long leadMillis) {
        return new Received(member, new HostReport(NOW + leadMillis, List.of(), List.of(), false), NOW, NOW);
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
            Received slow =
                    new Received("c", new HostReport(NOW + readAfter, List.of(), List.of(), false), NOW, NOW + 4000);
            assertThat(problems(clock("a", 0), clock("b", 0), slow)).isEmpty();
        }
        Received slowAndWrong =
                new Received("c", new HostReport(NOW + 6000, List.of(), List.of(), false), NOW, NOW + 4000);
        assertThat(problems(clock("a", 0), clock("b", 0), slowAndWrong)).hasSize(1);
    }

    @Test
    void membersThatLackTheSameFeatureShareANotice() {
        HostReport lacking = new HostReport(
                NOW, List.of(new Missing("gear", "a gear, so it is slow", "Add one.")), List.of(), false);

        assertThat(HostReport.notices(List.of(
                        new Received("a", lacking, NOW, NOW), clock("b", 0), new Received("c", lacking, NOW, NOW))))
                .containsExactly(Alarm.warning(
                        "host_lacks_gear", "On a, c, the node runs without a gear, so it is slow.", "Add one."));
    }

    @Test
    void namesTheMembersWhoseFileHasAnotherPasswordOfRoot() {
        Received stale = new Received("b", new HostReport(NOW, List.of(), List.of(), true), NOW, NOW);
        assertThat(problems(clock("a", 0), stale))
                .singleElement()
                .asString()
                .startsWith("On b, the file with the password");
    }

    @Test
    void saysWhichWritesARecoveryHasDiscardedAndWhereTheyAre() {
        Received survivor = keeping("a", "7", 100, Role.SURVIVOR);
        assertThat(HostReport.notices(List.of(survivor, keeping("b", "7", 130, Role.INVITED))))
                .filteredOn(notice -> notice.code().equals("recovery_discarded_writes"))
                .singleElement()
                .extracting(Alarm::problem)
                .asString()
                .contains("from log index 101 to 130", "/b/before-recovery-1 on b");
        assertThat(HostReport.notices(List.of(keeping("a", "7", 100, Role.INCOMPLETE_SURVIVOR))))
                .extracting(Alarm::code)
                .containsExactly("recovery_discarded_writes");
    }

    @Test
    void saysThatARestoreHasDiscardedTheWritesAfterItsBackup() {
        assertThat(HostReport.notices(List.of(keeping("a", "7", 0, Role.RESTORED))))
                .singleElement()
                .asString()
                .contains("recovery_discarded_writes", "replaced cluster 7", "old data directories of its members");
    }

    @Test
    void onlyMentionsDataThatIsNotKnownToHaveMore() {
        assertThat(HostReport.notices(List.of(
                        keeping("a", "7", 100, Role.SURVIVOR),
                        keeping("b", "7", 100, Role.INVITED),
                        keeping("c", "8", 130, Role.INVITED),
                        keeping("d", "", 0, Role.UNKNOWN))))
                .hasSize(4)
                .allMatch(notice -> notice.code().equals("recovery_kept_data"));
    }

    private static Received keeping(String member, String cluster, long logIndex, Role role) {
        KeptData kept = new KeptData("/" + member + "/before-recovery-1", cluster, logIndex, role);
        return new Received(member, new HostReport(NOW, List.of(), List.of(kept), false), NOW, NOW);
    }
}
