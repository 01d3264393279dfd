package dev.paxoskv.node.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cli.FakeNode;
import dev.paxoskv.node.cli.common.ExitCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HealthCommandTest {
    private final FakeNode node = new FakeNode();
    private final FakeNode other = new FakeNode();

    @AfterEach
    void stop() {
        node.close();
        other.close();
    }

    @Test
    void readsAKeyToCheckTheHealth() {
        node.holding("health", "any");
        CommandLineRun healthy = CommandLineRun.of("health", "--endpoints", node.url(), "-o", "raw");
        assertThat(healthy.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(healthy.text()).startsWith(node.url() + "\tyes\t");

        other.answeringProblem(503, "{\"detail\":\"no leader\"}");
        CommandLineRun sick = CommandLineRun.of("health", "--endpoints", node.url() + "," + other.url());
        assertThat(sick.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(sick.text()).contains("no leader (HTTP 503)");
    }

    /** The user has no permission for the key, but the read had a quorum. */
    @Test
    void aForbiddenReadIsHealthyOnlyAtANode() {
        node.answeringProblem(403, "{\"detail\":\"permission denied\"}").answering(403, "text/html", "forbidden");

        assertThat(CommandLineRun.of("health", "--endpoints", node.url()).exitCode())
                .isEqualTo(ExitCode.OK);
        assertThat(CommandLineRun.of("health", "--endpoints", node.url()).exitCode())
                .isEqualTo(ExitCode.UNAVAILABLE);
    }

    /** Only a node sends the header {@code X-KV-Revision}. */
    @Test
    void aMissingKeyIsHealthyOnlyAtANode() {
        node.answering(404, "text/html", "not here");

        assertThat(CommandLineRun.of("health", "--endpoints", node.url()).exitCode())
                .isEqualTo(ExitCode.UNAVAILABLE);
    }
}
