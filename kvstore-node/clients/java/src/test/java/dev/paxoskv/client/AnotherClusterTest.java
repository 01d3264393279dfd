package dev.paxoskv.client;

import static dev.paxoskv.client.ScriptedNode.problem;
import static dev.paxoskv.client.ScriptedNode.response;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnotherClusterTest extends TwoNodes {
    private static final String FOREIGN = problem(503, "wrong_cluster", "none");

    private static String from(String cluster) {
        return response(200, "X-KV-Revision: 7\r\nX-KV-Cluster-Id: " + cluster, "{}");
    }

    @Test
    void oneReplacedMemberIsPassedOverEvenDuringAnElection() {
        first.answers(from("0a"), FOREIGN, FOREIGN);
        second.answers(problem(503, "no_leader", "none"), from("0a"));

        kv.put("a", "1");
        kv.put("a", "2");

        assertThat(first.requests().get(0)).contains("X-KV-Cluster-Id: *");
        assertThat(first.requests().get(2)).contains("X-KV-Cluster-Id: 0a");
        assertThat(second.requests()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClientFollowsARestore(boolean toFewerMembers) throws IOException {
        first.answers(from("0a"), FOREIGN, from("0b"), from("0b"));
        second.answers(FOREIGN);
        if (toFewerMembers) {
            second.close();
        }

        kv.put("a", "1");
        kv.count(Keys.prefix("a"));
        kv.put("a", "2");

        assertThat(first.requests().get(3)).contains("X-KV-Cluster-Id: 0b");
    }
}
