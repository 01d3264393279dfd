package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes report their placements, and move the leadership to the preferred one. */
@Tag("full")
class PlacementIT {
    private static CommandLineRun run(Member at, String command) {
        String endpoint = at.http().request("/").build().uri().getAuthority();
        return CommandLineRun.of((command + " --endpoints " + endpoint).split(" ", -1));
    }

    /** Members judge their disks by their writes. A new member has made only a few, and its first one can be slow. */
    private static void measureDisks(Member leader) {
        for (int write = 0; write < 200; write++) {
            assertThat(leader.http().put("key", new byte[1]).statusCode()).isBetween(200, 201);
        }
    }

    @Test
    void thePreferredMemberLeadsWhileItRuns(@TempDir Path directory) {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            measureDisks(cluster.awaitLeader());
            Member first = cluster.awaitLeader();
            Member preferred = cluster.member((first.index() + 1) % 3);
            String place = "member place " + preferred.name();
            assertThat(run(first, "member list").text()).doesNotContain("ZONE");
            assertThat(run(first, place + " --leader-priority 1001").errors()).contains("from 0 to 1000");
            assertThat(run(first, place + " --zone a,b").errors()).contains("the zone of a member");

            run(first, "member place " + first.name() + " --zone east");
            run(first, place + " --zone east --host h1");
            assertThat(run(first, place + " --leader-priority 5 --host=").text())
                    .contains("zone east, host - and leader priority 5");
            Await.until("the preferred member leads", TestCluster.PATIENCE, preferred::isLeader);

            assertThat(run(first, "status").errors()).contains("The loss of zone east");
            assertThat(run(first, "status -o json").text()).contains("zone_holds_quorum", "leader_priority");
            assertThat(run(first, "diagnose").text()).contains("ZONE", "The loss of zone east");

            preferred.process().kill();
            Member third = cluster.member((first.index() + 2) % 3);
            Await.until("another member leads", TestCluster.PATIENCE, () -> first.isLeader() || third.isLeader());
            assertThat(run(first, "member list").text()).containsPattern("east +- +5");
        }
    }
}
