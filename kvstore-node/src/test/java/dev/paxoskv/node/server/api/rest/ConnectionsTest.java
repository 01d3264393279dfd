package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import org.junit.jupiter.api.Test;

/** Tests the limit for the connections of the HTTP port. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class ConnectionsTest extends HttpTestBase {

    /** Probes and scripts open a connection for each request. */
    @Test
    void closedConnectionsDoNotCount() {
        put("a", "one");
        for (int i = 0; i <= LocalStoreProfile.MAX_CONNECTIONS; i++) {
            assertThat(raw().get("/api/v1/kv/a").statusCode())
                    .as("request %d", i)
                    .isEqualTo(200);
        }
    }
}
