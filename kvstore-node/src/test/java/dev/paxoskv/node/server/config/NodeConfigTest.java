package dev.paxoskv.node.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.FormationPlan.Mode;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import dev.paxoskv.node.statemachine.command.RequestSize;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigTest {
    private static final String THREE = """
        [{"data": "d1", "rpc": "localhost:3000", "store": "localhost:4000"},
         {"badger": "d2", "rpc": "localhost:3001", "store": "localhost:4001", "grpc": "localhost:7001"},
         {"data": "d3", "rpc": "b.example:3002"}]\
        """;

    @TempDir
    Path directory;

    @Test
    void nodeWithoutSettingsIsSingleNode() {
        NodeConfig config = config(Map.of());
        assertThat(config.label()).isEqualTo(1);
        assertThat(config.name()).isEqualTo("n1");
        assertThat(config.engine()).isEqualTo("mvstore");
        assertThat(config.peers()).hasSize(1);
        assertThat(config.binds().peers().getFirst().port()).isEqualTo(3000);
        assertThat(config.binds().http().orElseThrow().port()).isEqualTo(4000);
        assertThat(config.binds().clients().getFirst().port()).isEqualTo(5000);
    }

    @Test
    void scrubsEveryWeek() {
        assertThat(config(Map.of()).scrub().interval()).isEqualTo(Duration.ofDays(7));
    }

    @Test
    void listensOnConfiguredAddress() {
        Map<String, String> settings = new HashMap<>(Map.of("name", "n1", "peer-addr", "n1.example:3000"));
        assertThat(config(settings).binds().peers().getFirst().host()).isEqualTo("0.0.0.0");
        settings.put("listen", "127.0.3.1");
        NodeConfig config = config(settings);
        assertThat(List.of(
                        config.binds().peers().getFirst(),
                        config.binds().http().orElseThrow(),
                        config.binds().clients().getFirst()))
                .extracting(Listener::host)
                .containsOnly("127.0.3.1");
        assertThat(config.peers().getFirst().peer()).isEqualTo("n1.example:3000");
        rejects(Map.of("listen", " "), "--listen");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id=1 addr=:5001                                    | localhost | false",
                "id=1 addr=:5001 peers=2=localhost:5002,3=[::1]:5003 | localhost | false",
                "id=1 addr=:5001 insecure=true                      | 0.0.0.0   | false",
                "id=1 addr=:5001 peers=2=b:5002                     | 0.0.0.0   | true",
                "id=1 addr=0.0.0.0:5001                             | 0.0.0.0   | true",
                "name=n4 peer-addr=:3000 cluster.seeds=a:3000       | 0.0.0.0   | true",
                "name=n4 peer-addr=a:3000                           | 0.0.0.0   | true",
                "name=n4 peer-addr=127.example.org:3000             | 0.0.0.0   | true",
                "name=n4 peer-addr=a:3000 insecure=true             | 0.0.0.0   | false",
                "name=n4 peer-addr=a:3000 listen=127.0.0.1          | 127.0.0.1 | false",
                "name=n4 peer-addr=a:3000 listen=10.0.0.1           | 10.0.0.1  | true",
                "http-addr=:4000                                    | localhost | false",
            })
    void listensBeyondLoopbackOnlyWithTlsOrPermission(String settings, String host, boolean isUnprotected) {
        Map<String, String> given = new HashMap<>();
        for (String setting : settings.split(" ", -1)) {
            given.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        NodeConfig config = config(given);
        assertThat(config.binds().http().orElseThrow().host()).isEqualTo(host);
        if (isUnprotected) {
            assertThatExceptionOfType(ConfigException.class)
                    .isThrownBy(config::requireProtection)
                    .withMessageContainingAll("--tls-cert", "PAXOSKV_INSECURE=true");
        } else {
            config.requireProtection();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        peer-addr=10.0.0.1:3000                           | 3
        id=1 addr=:5001 insecure=true                     | 3
        peer-addr=10.0.0.1:3000 cluster.founding-delay=0  | 0
        id=1 addr=:5001                                   | 0
        http-addr=:4000 insecure=true                     | 0
        id=1 addr=a:5001 peers=2=b:5002                   | 0
        name=a peer-addr=a:3000 cluster.mode=managed      | 0
        """)
    void onlyASoleFounderThatOthersCanReachWaitsForItsOldCluster(String settings, int seconds) {
        Map<String, String> given = new HashMap<>();
        for (String setting : settings.split(" ", -1)) {
            given.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        assertThat(config(given).foundingDelay()).hasSeconds(seconds);
    }

    @Test
    void anAddressHasAHostNameOrAnIpAddress() {
        for (String host : List.of("a`id`", "a$(id)", "a;b", "[::1%$(id)]", "[a]", "::1")) {
            rejects(Map.of("peer-addr", host + ":3000"), "a host name or an IP address");
        }
        for (String host : List.of("kv_1", "n-1.example.org.", "10.0.0.1", "[fe80::1%eth0]")) {
            assertThat(Address.parse(host + ":3000", "test").host()).isEqualTo(host);
        }
    }

    @Test
    void tlsProtectsTheAdministrationExceptWhileClientsUsePlaintext() {
        TestCertificates node = TestCertificates.NODE;
        Map<String, String> settings = new HashMap<>(Map.of(
                "tls.cert-file", node.certificate().toString(),
                "tls.key-file", node.key().toString(),
                "tls.ca-file", node.authority().toString()));
        assertThat(config(settings).tls().orElseThrow().protectsAdministration())
                .isTrue();
        settings.put("tls.mode", "optional");
        assertThat(config(settings).tls().orElseThrow().protectsAdministration())
                .isFalse();
        settings.put("tls.mode", "required");
        settings.put("tls.protect-administration", "false");
        assertThat(config(settings).tls().orElseThrow().protectsAdministration())
                .isFalse();
    }

    @Test
    void servesTheConsoleUnlessItIsTurnedOff() {
        assertThat(config(Map.of()).hasConsole()).isTrue();
        assertThat(config(Map.of("console", "false")).hasConsole()).isFalse();
    }

    @Test
    void servesGrpcOnTheHttpPortUnlessItIsTurnedOff() {
        assertThat(config(Map.of()).hasGrpcOnHttpPort()).isTrue();
        assertThat(config(Map.of("grpc-on-http-port", "false")).hasGrpcOnHttpPort())
                .isFalse();
    }

    @Test
    void servesSwaggerUiOnlyToThisMachineUnlessConfigured() {
        assertThat(config(Map.of()).hasSwaggerUi()).isTrue();
        assertThat(config(Map.of("listen", "10.0.0.1", "insecure", "true")).hasSwaggerUi())
                .isFalse();
        assertThat(config(Map.of("listen", "10.0.0.1", "insecure", "true", "swagger-ui", "true"))
                        .hasSwaggerUi())
                .isTrue();
    }

    @Test
    void allowsOwnAndConfiguredHostNames() {
        assertThat(config(Map.of(
                                "name",
                                "n1",
                                "peer-addr",
                                "n1.example:3000",
                                "allowed-hosts",
                                "kv.example,*.b.example"))
                        .hostNames())
                .containsExactlyInAnyOrder("n1.example", "kv.example", "*.b.example");
        rejects(Map.of("allowed-hosts", "https://kv.example"), "https://kv.example");
    }

    @Test
    void lowersLimitsForRequestsToWhatFits() {
        assertThat(config(Map.of()).replica().largestRequest()).isEqualTo(RequestSize.DEFAULT);
        assertThat(config(Map.of("max-request-bytes", "2MiB", "max-txn-ops", "5"))
                        .replica()
                        .largestRequest())
                .isEqualTo(new RequestSize(2 << 20, 5));
        rejects(Map.of("max-txn-ops", "0"), "max-txn-ops");

        List<String> told = new ArrayList<>();
        assertThat(RequestSettings.limit("x", 10, 10, 10, told::add)).isEqualTo(10);
        assertThat(RequestSettings.limit("x", 1L << 40, 20, 10, told::add)).isEqualTo(10);
        assertThat(RequestSettings.limit("x", 10, 5, 10, told::add)).isEqualTo(5);
        assertThat(told)
                .satisfiesExactly(
                        first -> assertThat(first).contains("to 10", "maximum"),
                        second -> assertThat(second).contains("to 5", "heap"));
    }

    @Test
    void usesVolumeExceptReserveUnlessQuotaIsSet() {
        SpaceLimits usual = config(Map.of()).space();
        assertThat(usual.quotaBytes()).isEqualTo(Long.MAX_VALUE);
        assertThat(usual.reserveBytes()).isBetween(64L << 20, 256L << 20);
        assertThat(config(Map.of("storage.quota", "5000", "storage.reserve", "0"))
                        .space())
                .isEqualTo(new SpaceLimits(5000, 0, MemoryPlan.ofProcess().dataBytes()));
        rejects(Map.of("storage.quota", "0"), "quota");
        rejects(Map.of("storage.reserve", "-1"), "reserve");
    }

    // --- the cluster file ---

    @Test
    void readsNodeAndPeersFromClusterFile() throws IOException {
        NodeConfig config = config(fromFile(THREE, 1));
        assertThat(config.label()).isEqualTo(2);
        assertThat(config.dataDirectory()).isEqualTo(Path.of("d2"));
        assertThat(config.binds().peers().getFirst().port()).isEqualTo(3001);
        assertThat(config.binds().http().orElseThrow().port()).isEqualTo(4001);
        assertThat(config.binds().clients().getFirst().port()).isEqualTo(7001);
        assertThat(config.peers())
                .containsExactly(
                        new ListedPeer(1, "localhost:3000", "localhost:4000", "localhost:5000"),
                        new ListedPeer(2, "localhost:3001", "localhost:4001", "localhost:7001"),
                        new ListedPeer(3, "b.example:3002", "b.example:4002", "b.example:5002"));
    }

    @Test
    void flagsOverrideClusterFile() throws IOException {
        Map<String, String> settings = fromFile(THREE, 0);
        settings.put("data", "elsewhere");
        settings.put("http-addr", "localhost:8080");
        NodeConfig config = config(settings);
        assertThat(config.dataDirectory()).isEqualTo(Path.of("elsewhere"));
        assertThat(config.binds().http().orElseThrow().port()).isEqualTo(8080);
        assertThat(config.peers().getFirst().http()).isEqualTo("localhost:8080");
    }

    @Test
    void rejectsInvalidClusterFile() throws IOException {
        rejects(fromFile("", 0), "cluster file");
        rejects(fromFile("[", 0), "not JSON");
        rejects(fromFile("{}", 0), "not a list");
        rejects(fromFile("[]", 0), "not a list");
        rejects(fromFile("[1]", 0), "index 0");
        rejects(fromFile(THREE + "x", 0), "not JSON");
    }

    @Test
    void rejectsIndexOutsideClusterFile() throws IOException {
        rejects(fromFile(THREE, 3), "0 to 2", "got 3");
        rejects(fromFile(THREE, -1), "0 to 2", "got -1");
        Map<String, String> without = fromFile(THREE, 0);
        without.remove("index");
        rejects(without, "--index");
        rejects(Map.of("index", "0"), "cluster file");
    }

    @Test
    void rejectsUnreadableClusterFile() {
        rejects(
                Map.of("cluster-file", directory.resolve("none.json").toString(), "index", "0"),
                "none.json",
                "cannot be read");
        rejects(Map.of("cluster-file", directory.toString(), "index", "0"), "cannot be read");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'rpc': 'a:3000'}                                    | data",
                "{'data': 'd'}                                        | rpc",
                "{'data': '', 'rpc': 'a:3000'}                        | data",
                "{'data': 7, 'rpc': 'a:3000'}                         | data",
                "{'data': 'd', 'badger': 'd', 'rpc': 'a:3000'}        | badger",
                "{'data': 'd', 'rpc': 'a:3000', 'htpp': 'a:4000'}     | htpp",
                "{'data': 'd', 'rpc': 'a'}                            | host:port",
                "{'data': 'd', 'rpc': 'a:'}                           | rpc",
                "{'data': 'd', 'rpc': 'a:x'}                          | rpc",
                "{'data': 'd', 'rpc': 'a:0'}                          | 65535",
                "{'data': 'd', 'rpc': 'a:65536'}                      | 65535",
                "{'data': 'd', 'rpc': 'a:64000'}                      | configure it",
                "{'data': 'd', 'rpc': 'a:3000', 'store': 'b:3000'}    | twice",
                "{'data': 'd', 'rpc': 'http://a:3000'}                | host:port",
            })
    void rejectsInvalidLineOfClusterFile(String line, String part) throws IOException {
        rejects(fromFile("[" + line.replace('\'', '"') + "]", 0), part);
    }

    @Test
    void rejectsAddressOfTwoNodes() throws IOException {
        rejects(
                fromFile("[{\"data\": \"d\", \"rpc\": \"a:3000\"}, {\"data\": \"e\", \"rpc\": \"a:3000\"}]", 0),
                "a:3000",
                "twice");
    }

    // --- flags ---

    @Test
    void flagsDefineNodeAndPeersByClientPorts() {
        NodeConfig config = config(Map.of("id", "1", "addr", ":5001", "peers", "2=localhost:5002,3=localhost:5003"));
        assertThat(config.label()).isEqualTo(1);
        assertThat(config.binds().peers().getFirst().port()).isEqualTo(3001);
        assertThat(config.binds().http().orElseThrow().port()).isEqualTo(4001);
        assertThat(config.binds().clients().getFirst().port()).isEqualTo(5001);
        assertThat(config.peers())
                .containsExactly(
                        new ListedPeer(1, ":3001", ":4001", ":5001"),
                        new ListedPeer(2, "localhost:3002", "localhost:4002", "localhost:5002"),
                        new ListedPeer(3, "localhost:3003", "localhost:4003", "localhost:5003"));
    }

    @Test
    void eachPortCanBeSet() {
        NodeConfig config = config(
                Map.of("id", "4", "addr", ":5001", "peer-addr", ":9001", "http-addr", ":9002", "grpc-addr", ":9003"));
        assertThat(config.binds().peers().getFirst().port()).isEqualTo(9001);
        assertThat(config.binds().http().orElseThrow().port()).isEqualTo(9002);
        assertThat(config.binds().clients().getFirst().port()).isEqualTo(9003);
    }

    @Test
    void wildcardAddressIsNotUsedForPeers() {
        NodeConfig config = config(Map.of("id", "1", "addr", "0.0.0.0:5001", "peers", "2=b:5002"));
        assertThat(config.peers().getFirst().peer()).isEqualTo(":3001");
        assertThat(config.binds().peers().getFirst().host()).isEqualTo("0.0.0.0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2",
                "2=",
                "=b:5002",
                "x=b:5002",
                "2=b",
                "2=b:x",
                "2=b:99999",
                "2=:5002",
                "2=b:5002,2=c:5002",
                "1=b:5002",
                "2=b:5002,3=b:5002",
                "0=b:5002",
                "2=b:1500",
                "99999999999=b:5002"
            })
    void rejectsInvalidPeers(String peers) {
        rejects(Map.of("id", "1", "addr", ":5001", "peers", peers), "");
    }

    @Test
    void rejectsContradictoryAndIncompleteFlags() throws IOException {
        rejects(Map.of("addr", ":5001"), "--id");
        rejects(Map.of("peers", "2=b:5002"), "--id");
        rejects(Map.of("id", "1"), "--addr");
        rejects(Map.of("id", "0", "addr", ":5001"), "1 or more");
        rejects(Map.of("id", "1", "addr", ":1500"), "configure it");
        rejects(Map.of("id", "1", "addr", ":5001", "http-addr", "localhost:5001"), "5001");
        rejects(Map.of("id", "1", "addr", ":5001", "peer-addr", ":5001"), "5001", "twice");
        Map<String, String> both = fromFile(THREE, 0);
        both.put("id", "1");
        rejects(both, "cannot be combined");
    }

    // --- cluster formation ---

    @Test
    void formsClusterByDefault() throws IOException {
        FormationPlan plan = config(fromFile(THREE, 1)).formation();
        assertThat(plan.mode()).isEqualTo(Mode.STATIC);
        assertThat(plan.name()).isEqualTo("n2");
        assertThat(plan.seeds()).isEmpty();
    }

    @Test
    void joiningNodeAsksSeedsAndListedNodes() throws IOException {
        Map<String, String> listed = fromFile(THREE, 2);
        listed.put("cluster.mode", "join");
        assertThat(config(listed).formation().list().peers()).hasSize(3);

        NodeConfig named = config(
                Map.of("cluster.mode", "join", "name", "n4", "cluster.seeds", "a:3000, b:3001", "peer-addr", "d:3004"));
        assertThat(named.formation().seeds()).containsExactly("a:3000", "b:3001");
        assertThat(named.name()).isEqualTo("n4");
        assertThat(named.dataDirectory()).isEqualTo(Path.of("data", "n4"));
        assertThat(named.peers()).containsExactly(new ListedPeer(1, "d:3004", "d:4004", "d:5004"));
    }

    @Test
    void managedNodeNeedsNoSeeds() {
        FormationPlan plan =
                config(Map.of("cluster.mode", "managed", "name", "pod-0")).formation();
        assertThat(plan.mode()).isEqualTo(Mode.MANAGED);
        assertThat(plan.seeds()).isEmpty();
    }

    @Test
    void rejectsInvalidFormationSettings() {
        rejects(Map.of("cluster.mode", "both"), "static, join or managed", "both");
        rejects(Map.of("cluster.mode", "join", "name", "n4"), "seeds");
        rejects(Map.of("cluster.mode", "join", "cluster.seeds", "a:3000"), "--name");
        rejects(Map.of("cluster.mode", "managed"), "--name");
        rejects(Map.of("cluster.mode", "join", "name", "n4", "cluster.seeds", ":3000"), "host:3000");
        rejects(Map.of("cluster.mode", "join", "name", "n4", "cluster.seeds", "a"), "seed must be host:port");
        rejects(Map.of("cluster.mode", "join", "name", "n4", "cluster.seeds", "a:1,".repeat(65)), "65 seeds");
        rejects(Map.of("name", "n\t4"), "control characters");
        rejects(Map.of("name", "a/b"), "--data");
        rejects(Map.of("name", ".."), "--data");
        rejects(Map.of("name", "n".repeat(254)), "253");
        rejects(Map.of("alpha", "0"), "alpha");
    }

    @Test
    void rejectsSettingsOutOfRange() {
        rejects(Map.of("storage.segment-bytes", "5"), "segment");
        rejects(Map.of("storage.cache-megabytes", "0"), "cache");
        rejects(Map.of("protocol.heartbeat-ticks", "0"), "tick");
    }

    private Map<String, String> fromFile(String content, int index) throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.json"), content);
        return new HashMap<>(Map.of("cluster-file", file.toString(), "index", Integer.toString(index)));
    }

    private static NodeConfig config(Map<String, String> settings) {
        Map<String, String> named = new HashMap<>();
        settings.forEach((name, value) -> named.put("paxoskv." + name, value));
        return NodeConfig.read(
                new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(named, "test", 100)),
                Map.of(),
                _ -> {});
    }

    private static void rejects(Map<String, String> settings, String... parts) {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> config(settings))
                .satisfies(failure -> assertThat(failure.getMessage()).contains(List.of(parts)));
    }
}
