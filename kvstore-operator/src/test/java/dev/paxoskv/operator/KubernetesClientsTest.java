package dev.paxoskv.operator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class KubernetesClientsTest {

    @Test
    @Timeout(120)
    void aBodyThatStallsEndsAtTheDeadline() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });
        server.start();
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                .build();
        try (KubernetesClient client = KubernetesClients.builder(Duration.ofMillis(100))
                .withConfig(config)
                .build()) {
            assertThatThrownBy(() -> client.pods().inNamespace("test").list())
                    .isInstanceOf(KubernetesClientException.class)
                    .hasRootCauseInstanceOf(TimeoutException.class);
        } finally {
            server.stop(0);
        }
    }
}
