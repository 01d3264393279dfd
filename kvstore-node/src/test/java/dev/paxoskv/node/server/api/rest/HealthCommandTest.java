package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import org.junit.jupiter.api.Test;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class HealthCommandTest extends CommandTestBase {
    @Test
    void readsAKeyToCheckTheHealth() {
        put("health", "any");
        assertThat(direct("health -o raw")).startsWith(serverUrl() + "\tyes\t");

        node.answeringProblem(503, "{\"detail\":\"no leader\"}");
        CommandLineRun sick = CommandLineRun.of("health", "--endpoints", serverUrl() + "," + node.url());
        assertThat(sick.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(sick.text()).contains("no leader (HTTP 503)");
    }

    /** The user has no permission for the key, but the read had a quorum. */
    @Test
    void aForbiddenReadIsHealthyOnlyAtANode() {
        node.answeringProblem(403, "{\"detail\":\"permission denied\"}").answering(403, "text/html", "forbidden");

        assertThat(run("health").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run("health").exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    }

    /** Only a node sends the header {@code X-KV-Revision}. */
    @Test
    void aMissingKeyIsHealthyOnlyAtANode() {
        node.answering(404, "text/html", "not here");

        assertThat(run("health").exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run("health").exitCode()).isEqualTo(ExitCode.OK);
    }
}
