package dev.paxoskv.node.main.etcd;

import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.server.config.NodeConfig;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of a command line of etcd. */
public record Translated(Map<String, String> settings, List<String> warnings) {

    public static Translated of(String line) {
        return of(line, Map.of());
    }

    /** The surroundings are variables of etcd, and ordinary settings by their full names. */
    static Translated of(String line, Map<String, String> surroundings) {
        List<String> warnings = new ArrayList<>();
        List<String> words =
                Stream.of(line.split("\\s+")).filter(word -> !word.isEmpty()).toList();
        FlagValues flags = new Invocation(words).values(surroundings, warnings::add);
        return new Translated(
                Translation.of(
                        flags, name -> Optional.ofNullable(surroundings.get(name)), Translated::resolve, warnings::add),
                warnings);
    }

    private static List<InetAddress> resolve(String host) {
        return List.of("known", "127.0.0.1").contains(host) ? List.of(InetAddress.getLoopbackAddress()) : List.of();
    }

    /** Returns the flags for clients with TLS, without a CA. */
    public static String clientTls(TestAuthority.Issued node) {
        return " --listen-client-urls=https://127.0.0.1:2379 --cert-file=" + node.certificate() + " --key-file="
                + node.key();
    }

    public static String peerTls(TestAuthority.Issued node, TestAuthority trusted) {
        return " --listen-peer-urls=https://127.0.0.1:2380 --peer-cert-file=" + node.certificate() + " --peer-key-file="
                + node.key() + " --peer-trusted-ca-file=" + trusted.certificate();
    }

    public NodeConfig config() {
        return NodeConfig.read(
                new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(settings, "test", 100)),
                Map.of(),
                warnings::add);
    }

    public NodeTls tls() throws IOException {
        NodeConfig config = config();
        return NodeTls.of(config.tls(), config.peerTls());
    }
}
