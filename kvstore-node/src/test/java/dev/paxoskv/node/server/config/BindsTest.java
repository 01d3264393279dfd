package dev.paxoskv.node.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.network.Listener.Security;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BindsTest {
    private static NodeConfig config(String setting, String urls) {
        Map<String, String> settings = Map.of("paxoskv.listen-" + setting + "-urls", urls);
        return NodeConfig.read(
                new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(settings, "test", 100)),
                Map.of(),
                _ -> {});
    }

    @Test
    void eachSocketHasItsOwnScheme() {
        List<String> urls =
                List.of("https://[::1]:1/", "http://a:2", "https://a:2", "http://a:2", "http://:0", "unixs:///run/kv");
        assertThat(ListenUrls.parse(urls, "urls", true))
                .containsExactly(
                        new Listener("[::1]", 1, Security.TLS),
                        new Listener("a", 2, Security.BOTH),
                        new Listener("0.0.0.0", 0, Security.PLAIN),
                        new Listener("/run/kv", Listener.UNIX, Security.TLS));
    }

    @ParameterizedTest
    @CsvSource({
        "metrics, localhost:1, invalid URL",
        "metrics, http://localhost, invalid URL",
        "metrics, http://localhost:65536, invalid URL",
        "metrics, http://localhost:1/metrics, invalid URL",
        "metrics, https://localhost:1, certificate",
        "metrics, http://localhost:5000, twice",
        "peer, unix://peers, TCP port"
    })
    void rejects(String setting, String url, String reason) {
        assertThatThrownBy(() -> config(setting, url))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({"client, true, true", "client-http, true, true", "peer, true, false", "metrics, false, false"})
    void anyPublicSocketWithDataCounts(String setting, boolean isUnprotected, boolean admitsClients) {
        NodeConfig config = config(setting, "http://localhost:7000,http://0.0.0.0:7001");
        assertThat(config.isUnprotected()).isEqualTo(isUnprotected);
        assertThat(config.admitsRemoteClientsWithoutCertificate()).isEqualTo(admitsClients);
    }

    @Test
    void onlyAnUnusedUnixSocketIsReplaced(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("s");
        Listener listener = new Listener(file.toString(), Listener.UNIX, Security.PLAIN);
        try (ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            other.bind(UnixDomainSocketAddress.of(file));
            assertThatThrownBy(listener::requireFree).hasMessageContaining("in use");
        }
        listener.requireFree();
        Files.createFile(file);
        assertThatThrownBy(listener::requireFree).hasMessageContaining("not a socket");
    }
}
