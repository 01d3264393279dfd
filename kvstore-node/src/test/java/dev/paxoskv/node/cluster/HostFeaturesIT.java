package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.host.HostFeature;
import dev.paxoskv.node.simulation.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Real nodes on a Linux that refuses optional system calls, socket options and files. */
@Tag("ci")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class HostFeaturesIT {
    private static final String NOTICE = "host_lacks_";
    private static final String DATA = "DATA";
    private static final String WITHOUT_EPOLL = "call:timerfd_create";
    private static final List<String> RESTRICT = List.of(
            "unshare --map-root-user --pid --fork --kill-child --mount-proc python3 src/test/resources/host/restrict.py"
                    .split(" "));

    /** Each restriction, and the features that it takes away. A library replaces the others without a loss. */
    private static final Map<String, String> LOSSES = new TreeMap<>(Map.ofEntries(
            Map.entry("linux:4.18", "tcp_timeout_bounds"),
            Map.entry("option:4", "tcp_keepalive"),
            Map.entry("option:5", "tcp_keepalive"),
            Map.entry("option:11", ""),
            Map.entry("option:13", "tcp_congestion"),
            Map.entry("option:16", "tcp_linear_timeouts"),
            Map.entry("option:18", ""),
            Map.entry("option:25", "tcp_unsent_limit"),
            Map.entry("option:44", "tcp_timeout_bounds"),
            Map.entry("option:45", "tcp_timeout_bounds"),
            Map.entry(WITHOUT_EPOLL, "epoll"),
            Map.entry("call:epoll_create", ""),
            Map.entry("call:getrandom", ""),
            Map.entry("call:madvise", ""),
            Map.entry("call:rseq", ""),
            Map.entry("call:sched_getaffinity", ""),
            Map.entry("call:statx", ""),
            Map.entry("file:/proc/self/cgroup", "memory_limit cpu_limit"),
            Map.entry("file:/proc/self/limits", "open_file_limit"),
            Map.entry("file:/proc/self/mountinfo", "memory_limit cpu_limit"),
            Map.entry("file:/proc/self/mounts", ""),
            Map.entry("file:/proc/self/stat", "process_metrics"),
            Map.entry("file:/proc/self/status", "process_metrics"),
            Map.entry("proc:subset", "process_metrics ipv6"),
            Map.entry("directory:/sys", "memory_limit cpu_limit"),
            Map.entry("directory:" + DATA, "free_space")));

    /** What the kernel of this machine lacks by itself. */
    private static Set<String> usual;

    @TempDir
    Path directory;

    @BeforeAll
    static void anUnrestrictedNodeLacksAtMostTheNewestOptions(@TempDir Path directory) throws IOException {
        assumeTrue(
                Commands.succeeds(Stream.concat(RESTRICT.stream(), Stream.of("--", "true"))
                        .toArray(String[]::new)),
                "skipped: needs python3, user namespaces and seccomp");
        usual = lossesWith(directory, List.of());
        assertThat(usual).isSubsetOf("tcp_timeout_bounds");
    }

    @Test
    void eachFeatureHasARestriction() {
        assertThat(Stream.of(HostFeature.values()).map(each -> each.name().toLowerCase(Locale.ROOT)))
                .containsExactlyInAnyOrderElementsOf(featuresOf(List.copyOf(LOSSES.keySet())));
    }

    /** Without epoll, a node tries none of its socket options. So CI starts it once without epoll, and once without the rest. */
    static Stream<List<String>> restrictions() {
        List<String> others = LOSSES.keySet().stream()
                .filter(each -> !each.equals(WITHOUT_EPOLL))
                .toList();
        return Stream.concat(
                Stream.of(others, List.of(WITHOUT_EPOLL)),
                Tier.isFull() ? others.stream().map(List::of) : Stream.empty());
    }

    @ParameterizedTest
    @MethodSource("restrictions")
    void theNodeServesAndReportsTheLossOnce(List<String> restrictions) throws IOException {
        Set<String> expected = featuresOf(restrictions);
        if (!restrictions.contains(WITHOUT_EPOLL)) {
            expected.addAll(usual);
        }
        if (!NativeExecutable.isSelected()) {
            expected.remove("cpu_limit"); // the JVM reads this limit itself
        }

        assertThat(lossesWith(directory, restrictions)).isEqualTo(expected);
    }

    private static Set<String> featuresOf(List<String> restrictions) {
        return restrictions.stream()
                .flatMap(each ->
                        Stream.of(Objects.requireNonNull(LOSSES.get(each)).split(" ")))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Uses a node on both client ports, and returns the features that its status and its log name. */
    private static Set<String> lossesWith(Path directory, List<String> restrictions) throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        List<String> wrapper = new ArrayList<>(RESTRICT);
        restrictions.forEach(each -> wrapper.add(each.replace(DATA, data.toString())));
        wrapper.add("--");
        try (TestCluster cluster = TestCluster.in(directory)
                .clientTimeout(TestCluster.PATIENCE)
                .data(_ -> data.resolve("node"))
                .each(member -> member.process().wrappedBy(wrapper))
                .build(1)) {
            Member node = cluster.start().member(0);
            assertServes(node.http(), node.grpc());
            if (!featuresOf(restrictions).contains("tcp_keepalive")) {
                assertKeepalive(node.ports().http());
                assertKeepalive(node.ports().grpc());
            }
            return reported(node.http(), node.process());
        }
    }

    /** A large answer uses the limit for unsent bytes, and the metrics read files of /proc. */
    private static void assertServes(HttpNode http, GrpcClient grpc) {
        for (int i = 0; i < 3; i++) {
            assertThat(http.put("key" + i, new byte[1 << 20]).statusCode()).isEqualTo(201);
        }
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("key"))
                .setRangeEnd(ByteString.copyFromUtf8("kez"))
                .build();
        assertThat(grpc.stub().range(all).getKvsList()).hasSize(3);
        assertThat(http.text("/metrics")).isPresent();
        assertThat(http.text("/q/metrics")).isPresent();
    }

    private static Set<String> reported(HttpNode http, NodeProcess node) {
        CommandLineRun diagnosis = CommandLineRun.of("diagnose", "--endpoints", http.url());
        assertThat(diagnosis.exitCode()).as("%s", diagnosis).isZero();
        Set<String> features = new TreeSet<>();
        for (JsonNode notice : http.ask("/api/v1/cluster/status").path("notices")) {
            String code = notice.path("code").asText();
            String problem = notice.path("problem").asText();
            if (code.startsWith(NOTICE)) {
                features.add(code.substring(NOTICE.length()));
                assertThat(diagnosis.text()).contains(problem);
                String loss = problem.substring(problem.indexOf("runs without"));
                Await.until(
                        node::output, TestCluster.PATIENCE, () -> node.output().contains(loss));
            }
        }
        assertThat(node.output().lines().filter(line -> line.contains("runs without")))
                .as(node.output())
                .hasSameSizeAs(features);
        return features;
    }

    /** Linux lists the timer of each socket: its kind, which is 2 for keepalive, and the hundredths of a second that remain. */
    private static void assertKeepalive(int port) throws IOException {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String accepted = ".*:%04X \\S+:%04X 01 \\S+ 02:(\\S+) .*".formatted(port, client.getLocalPort());
            Await.until(
                    "port " + port + " sends a keepalive within 30 s",
                    TestCluster.PATIENCE,
                    () -> sockets()
                            .filter(line -> line.matches(accepted))
                            .anyMatch(line -> Long.parseLong(line.replaceAll(accepted, "$1"), 16) <= 3000));
        }
    }

    private static Stream<String> sockets() {
        return Stream.concat(linesOf("/proc/net/tcp"), linesOf("/proc/net/tcp6"));
    }

    private static Stream<String> linesOf(String file) {
        try {
            return Files.readString(Path.of(file)).lines();
        } catch (IOException withoutIpv6) {
            return Stream.empty();
        }
    }
}
