package dev.paxoskv.node.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cli.FakeNode;
import org.junit.jupiter.api.Test;

class DelCommandTest {
    @Test
    void aDryRunListsAllPagesAndOnlyReads() {
        try (FakeNode node = new FakeNode().holding("other", "v")) {
            for (int i = 1000; i <= 2000; i++) {
                node.holding("app/" + i, "v");
            }

            assertThat(dryRun(node, "app/", "table"))
                    .startsWith("app/1000\n")
                    .endsWith("app/2000\nwould delete 1001 keys\n");
            assertThat(dryRun(node, "app/2", "json")).isEqualTo("{\"key\":\"app/2000\"}\n");
            assertThat(dryRun(node, "none/", "table")).isEqualTo("would delete 0 keys\n");
            assertThat(node.requests()).allMatch(request -> request.startsWith("GET "));
        }
    }

    private static String dryRun(FakeNode node, String prefix, String format) {
        CommandLineRun run =
                CommandLineRun.of("del", "--prefix", prefix, "--dry-run", "-o", format, "--endpoints", node.url());
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }
}
