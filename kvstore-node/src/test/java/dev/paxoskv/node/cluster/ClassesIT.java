package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class that one of three processes has set limits a tenant on the second, and the third shows it. */
@Tag("full")
class ClassesIT {

    private static String run(Member at, String command) {
        CommandLineRun run = CommandLineRun.of(
                (command + " --timeout=60 --endpoints=127.0.0.1:" + at.ports().http()).split(" ", -1));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    @Test
    void aLimitIsEnforcedAndShownAfterARestart(@TempDir Path directory) {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            int leader = cluster.awaitLeader().index();
            Member limited = cluster.member((leader + 1) % 3);
            Member other = cluster.member((leader + 2) % 3);
            run(other, "class set batch --prefix jobs/ --max-bytes-per-second 1");
            limited.process().terminate();
            assertThat(limited.process().awaitEnd(TestCluster.PATIENCE)).isZero();
            limited.process().start();
            limited.awaitReady();
            assertThat(run(limited, "class list")).contains("batch");
            HttpNode tenant = new HttpNode(limited.ports(), TestCluster.PATIENCE);

            assertThat(tenant.put("jobs/first", new byte[10_000]).statusCode()).isEqualTo(201);
            HttpResponse<String> rejected = tenant.put("jobs/second", new byte[1]);

            assertThat(rejected.statusCode()).isEqualTo(429);
            assertThat(rejected.headers().firstValue("Retry-After")).isPresent();
            assertThat(rejected.body()).contains("class batch");
            assertThat(tenant.put("shop/a", new byte[1]).statusCode()).isEqualTo(201);
            assertThat(run(cluster.member(leader), "top")).containsPattern(" 1 +writes +class batch");

            run(limited, "class remove batch");
            assertThat(tenant.put("jobs/second", new byte[1]).statusCode())
                    .as("the rejected put had no effect")
                    .isEqualTo(201);
        }
    }
}
