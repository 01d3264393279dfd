package dev.paxoskv.node.api.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.api.LocalClusterAdmin;
import dev.paxoskv.node.api.LocalKeyValueService;
import dev.paxoskv.node.api.decisions.Entrance.Login;
import dev.paxoskv.node.api.rest.LocalStoreProfile;
import dev.paxoskv.node.service.auth.Authenticator;
import io.grpc.netty.NettyChannelBuilder;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** All protocols make the decisions of {@code decisions.txt}, and their requests have the same effects. */
@Tag("full") // sends more than 3,000 requests
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
@Timeout(600)
class DecisionsTest {
    @Inject
    LocalKeyValueService store;

    @Inject
    LocalClusterAdmin cluster;

    @Inject
    Authenticator authenticator;

    @Inject
    LocalStoreProfile.ClientPort etcd;

    @Test
    void allDoorsDecideAlike() throws Exception {
        int httpPort = ConfigProvider.getConfig().getValue("quarkus.http.test-port", Integer.class);
        int clientPort = etcd.number();
        Table table = new Table(new Scene(store, cluster, authenticator));
        List<String> deviations = new ArrayList<>();
        try (Door grpc = grpc(clientPort);
                Door shared = grpc(httpPort);
                Door gateway = new GatewayDoor(http(), "http://127.0.0.1:" + clientPort);
                Door rest = new RestDoor(http(), "http://127.0.0.1:" + httpPort)) {
            List<Entrance> entrances = List.of(
                    new Entrance("gRPC", grpc, Login.TOKEN),
                    new Entrance("gRPC on the HTTP port", shared, Login.TOKEN),
                    new Entrance("JSON gateway", gateway, Login.TOKEN),
                    new Entrance("REST", rest, Login.TOKEN),
                    new Entrance("REST with Basic", rest, Login.BASIC));
            for (Caller caller : Caller.values()) {
                deviations.addAll(table.deviations(caller, entrances));
            }
        }
        assertThat(String.join("\n", deviations)).isEmpty();
    }

    private static Door grpc(int port) {
        return new GrpcDoor(
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build());
    }

    private static HttpClient http() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }
}
