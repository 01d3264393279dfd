package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.platform.tls.TestAuthority.Issued;
import dev.paxoskv.node.server.config.NodeConfig;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenAccessWarningTest {
    private final List<String> log = new ArrayList<>();
    private boolean isReady = true;
    private boolean hasLogins;

    @Test
    void warnsOnceForEachPeriodWithoutAuthentication() {
        OpenAccessWarning warning = warning(Map.of("paxoskv.listen", "0.0.0.0", "paxoskv.insecure", "true"));
        isReady = false;
        warning.check();
        assertThat(log).isEmpty();
        isReady = true;
        warning.check();
        warning.check();
        assertThat(log).singleElement().asString().contains("without authentication");
        hasLogins = true;
        warning.check();
        assertThat(log).hasSize(1);
        hasLogins = false;
        warning.check();
        assertThat(log).hasSize(2);
    }

    @Test
    void tlsIsEnoughOnlyWithClientCertificates(@TempDir Path directory) throws IOException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        Issued node = cluster.node();
        Map<String, String> settings = new HashMap<>(Map.of(
                "paxoskv.peer-addr", "127.0.0.1:3000",
                "paxoskv.tls.cert-file", node.certificate().toString(),
                "paxoskv.tls.key-file", node.key().toString(),
                "paxoskv.tls.ca-file", cluster.certificate().toString()));
        assertThat(warns(settings)).isFalse();
        settings.put("paxoskv.listen", "0.0.0.0");
        assertThat(warns(settings)).isTrue();
        assertThat(log).singleElement().asString().contains("serves only the certificate of root");
        settings.put("paxoskv.login.required", "false");
        assertThat(warns(settings)).isTrue();
        assertThat(log).singleElement().asString().contains("without authentication");
        settings.put("paxoskv.tls.client-cert-auth", "true");
        assertThat(warns(settings)).isFalse();
    }

    private boolean warns(Map<String, String> settings) {
        log.clear();
        OpenAccessWarning warning = warning(settings);
        warning.check();
        return !log.isEmpty();
    }

    private OpenAccessWarning warning(Map<String, String> settings) {
        NodeConfig config = NodeConfig.read(
                new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(settings, "test", 100)),
                Map.of(),
                _ -> {});
        return new OpenAccessWarning(config, () -> isReady, () -> hasLogins, log::add);
    }
}
