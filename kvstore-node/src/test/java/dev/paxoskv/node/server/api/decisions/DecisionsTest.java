package dev.paxoskv.node.server.api.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.decisions.Entrance.Login;
import dev.paxoskv.node.server.api.rest.LocalStoreProfile;
import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.simulation.Tier;
import io.grpc.netty.NettyChannelBuilder;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * All protocols make the decisions of {@code decisions.txt}, and their requests have the same effects. The CI tier sends
 * the first row of each route, through one entrance of each protocol.
 */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
@Timeout(600)
@Tag("ci")
class DecisionsTest {
    @Inject
    LocalKeyValueService store;

    @Inject
    LocalClusterAdmin cluster;

    @Inject
    Authenticator authenticator;

    @Inject
    LocalStoreProfile.ClientPort etcd;

    @Inject
    EtcdServer server;

    @AfterEach
    void clearTheScene() {
        store.reset();
        cluster.reset();
    }

    @Test
    void eachRouteHasARow() throws IOException {
        assertThat(new Routes(server).missingIn(rows()))
                .as("routes without a row in decisions.txt")
                .isEmpty();
    }

    @Test
    void aSimilarRowDoesNotCoverARoute() throws IOException {
        List<Row> others = Row.all().stream()
                .filter(row -> !row.etcd().method().equals("Maintenance/Hash"))
                .filter(row -> !row.etcd().method().equals("Election/Leader"))
                .toList();

        assertThat(new Routes(server).missingIn(others))
                .contains("etcdserverpb.Maintenance/Hash", "GET /api/v1/locks/{name}")
                .doesNotContain("etcdserverpb.Maintenance/HashKV", "GET /api/v1/locks/{name}/queue");
    }

    @Test
    void allDoorsDecideAlike() throws Exception {
        int httpPort = ConfigProvider.getConfig().getValue("quarkus.http.test-port", Integer.class);
        int clientPort = etcd.number();
        Table table = new Table(new Scene(store, cluster, authenticator), rows());
        List<String> deviations = new ArrayList<>();
        try (Door grpc = grpc(clientPort);
                Door shared = grpc(httpPort);
                Door gateway = new GatewayDoor(http(), "http://127.0.0.1:" + clientPort);
                Door rest = new RestDoor(http(), "http://127.0.0.1:" + httpPort)) {
            List<Entrance> entrances = new ArrayList<>(List.of(
                    new Entrance("gRPC", grpc, Login.TOKEN),
                    new Entrance("JSON gateway", gateway, Login.TOKEN),
                    new Entrance("REST", rest, Login.TOKEN)));
            if (Tier.isFull()) {
                entrances.add(new Entrance("gRPC on the HTTP port", shared, Login.TOKEN));
                entrances.add(new Entrance("REST with Basic", rest, Login.BASIC));
            }
            for (Caller caller : Caller.values()) {
                deviations.addAll(table.deviations(caller, entrances));
            }
        }
        assertThat(String.join("\n", deviations)).isEmpty();
    }

    private List<Row> rows() throws IOException {
        return Tier.isFull() ? Row.all() : new Routes(server).firstRows(Row.all());
    }

    private static Door grpc(int port) {
        return new GrpcDoor(
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build());
    }

    private static HttpClient http() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }
}
