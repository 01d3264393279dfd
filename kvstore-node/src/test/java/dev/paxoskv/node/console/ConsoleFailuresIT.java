package dev.paxoskv.node.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Member;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console while nodes die. */
@Tag("full")
class ConsoleFailuresIT extends ConsoleTestBase {
    @BeforeEach
    void startAllNodes() {
        cluster.start();
    }

    @Test
    void showsTheNextLeaderAndThenTheLossOfTheQuorum() {
        api.put("color", "blue");
        Member leader = cluster.awaitLeader();
        List<Member> others = cluster.members().stream()
                .filter(member -> member.index() != leader.index())
                .toList();
        browser.open(others.getFirst(), "/ui/");
        browser.awaitText("#leader", leader.name());

        leader.process().kill();
        browser.awaitText("#leader", cluster.awaitLeader().name());
        browser.awaitText("#health", "Degraded");
        browser.awaitText(".notice", leader.name());
        browser.awaitText("#events", leader.name() + " is not reachable");
        browser.awaitText("#events", cluster.awaitLeader().name() + " became the leader");
        assertThat(browser.text("#events")).contains("It reports: ");

        others.getLast().process().kill();
        browser.awaitText("#health", "Unavailable");
        browser.open(others.getFirst(), "/ui/");
        browser.awaitText(".tiles", "1 of 3");
        assertThat(browser.text(".notice.critical")).contains("quorum");
        assertThat(browser.text(".notice.critical p")).as("what to do").isNotBlank();
        browser.click("aside a", "Keys");
        browser.click(ROW, "color");
        browser.awaitText("kv-value", "blue");
        assertThat(browser.text(".notice")).contains("may be old");

        cluster.start();
        browser.awaitText("#health", "Healthy");

        // a member that was down learns from the others what has happened
        browser.open(leader, "/ui/");
        browser.awaitText("#events", leader.name() + " is not reachable");
    }

    @Test
    void reconnectsToItsNodeAndMissesNoChange() {
        open("changes?prefix=missed/");
        api.put("missed/before", "1");
        browser.awaitText("kv-feed", "missed/before");

        node.process().kill();
        browser.awaitText(".notice", "Reconnecting");
        new Api(cluster.awaitLeader()).put("missed/meanwhile", "2");
        cluster.start();

        browser.awaitText("kv-feed", "missed/meanwhile");
        browser.awaitText("#health", "Healthy");
        assertThat(browser.count("button.change")).isEqualTo(2);
    }
}
