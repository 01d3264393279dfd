package dev.paxoskv.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.api.LocalKeyValueService;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.replica.ReplicaOptions;
import dev.paxoskv.node.replica.lease.LeaseKeeper;
import dev.paxoskv.node.replica.peers.RenewalBackup;
import dev.paxoskv.node.replica.space.DataMemory;
import dev.paxoskv.node.service.Turns;
import dev.paxoskv.node.service.metrics.RequestMetrics;
import dev.paxoskv.node.tls.TestCertificates;
import dev.paxoskv.node.transport.TransportListener.Drop;
import dev.paxoskv.node.watch.Watches;
import io.micrometer.core.instrument.Meter;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that the metrics reference, the basis of alerts and dashboards, lists exactly the existing metrics. */
@SuppressWarnings("deprecation") // this version of Quarkus provides this registry
class MetricsReferenceTest {

    private static final Pattern NAME = Pattern.compile("`(paxoskv_[a-z_]+)`");
    private static final Pattern PARTS = Pattern.compile("_(count|sum|max|bucket)$");

    /** How the adapters of each API name an operation. */
    private static final Map<String, Pattern> RECORDERS = Map.of(
            "etcd", Pattern.compile("calls\\.of\\(\"(\\w+)\"\\)"),
            "rest", Pattern.compile("(?:@Measured\\(|recorder\\(| rest\\([^,]+, )\"(\\w+)\"(?!, operation)"),
            "token", Pattern.compile(" token\\([^,]+, \"(\\w+)\""));

    private static final Pattern OPERATIONS = Pattern.compile("(?m)^\\| `operation` of `(\\w+)` \\| (.*) \\|$");
    private static final Pattern VALUE = Pattern.compile("`(\\w+)`");

    private static String page = "";

    @BeforeAll
    static void read() throws IOException {
        page = Files.readString(Path.of("..", "src-docs", "reference", "metrics.md"));
    }

    @Test
    void pageListsExactlyTheExistingMetrics() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        NodeMetrics metrics = new NodeMetrics(registry);
        metrics.watch(() -> {
            throw new AssertionError("unexpected read");
        });
        metrics.watchers(new Watches(() -> {
            throw new AssertionError("unexpected watch");
        }));
        metrics.leases(new LeaseKeeper(new LocalKeyValueService(), RenewalBackup.NONE, System::nanoTime));
        metrics.data(new LocalKeyValueService(), () -> new DataMemory(0, 0, 0));
        new FairnessMetrics(registry).follow(new Turns(new LocalKeyValueService(), ReplicaOptions.defaults()));
        IssuerMetrics.register(registry, "issuer", _ -> 0);
        new RequestMetrics(registry).budget("grpc", "calls", () -> 0, () -> 1);
        CertificateMetrics.register(registry, TestCertificates.NODE.node());
        MemberId peer = new MemberId(2);
        metrics.fellBack("a checkpoint is not whole");
        metrics.damaged(7);
        metrics.stateDamaged("a block is damaged");
        metrics.stateRepaired();
        metrics.fileDamaged("the store file", 4096, false);
        metrics.installed(8);
        metrics.diverged(peer);
        metrics.dropped(peer, Drop.QUEUE_FULL, 1);
        metrics.exclusion(Optional::empty);
        metrics.rejected(Exclusion.Cause.ROLLED_BACK);
        metrics.connected(peer);
        metrics.roundTrip(peer, 1_000);
        LearnerLagTest.observe(new LearnerLag(registry), 0, 1, 1, true);
        new RequestMetrics(registry).recorder("rest", "get").record(RequestMetrics.Outcome.OK, System.nanoTime());

        Set<String> existing = new TreeSet<>();
        registry.getMeters().forEach(meter -> existing.add(scrapedName(registry, meter.getId())));
        Set<String> documented = new TreeSet<>();
        NAME.matcher(page)
                .results()
                .forEach(match -> documented.add(PARTS.matcher(match.group(1)).replaceFirst("")));
        assertThat(documented).isEqualTo(existing);
    }

    private static String scrapedName(PrometheusMeterRegistry registry, Meter.Id id) {
        return registry.config().namingConvention().name(id.getName(), id.getType(), id.getBaseUnit());
    }

    @Test
    void pageListsTheValuesOfLabels() {
        assertThat(Arrays.stream(Drop.values()).map(each -> each.name().toLowerCase(Locale.ROOT)))
                .allSatisfy(reason -> assertThat(page).contains("`" + reason + "`"));
        assertThat(Arrays.stream(RequestMetrics.Outcome.values())
                        .map(each -> each.name().toLowerCase(Locale.ROOT)))
                .allSatisfy(outcome -> assertThat(page).contains("`" + outcome + "`"));
    }

    @Test
    void pageListsExactlyTheOperationsOfEachApi() throws IOException {
        Map<String, Set<String>> documented = new TreeMap<>();
        OPERATIONS
                .matcher(page)
                .results()
                .forEach(row -> documented.put(
                        row.group(1),
                        VALUE.matcher(row.group(2))
                                .results()
                                .map(value -> value.group(1))
                                .collect(Collectors.toSet())));
        assertThat(documented).isEqualTo(recordedOperations());
    }

    private static Map<String, Set<String>> recordedOperations() throws IOException {
        Map<String, Set<String>> operations = new TreeMap<>();
        try (Stream<Path> adapters = Files.walk(Path.of("src/main/java/dev/paxoskv/node/api"));
                Stream<Path> port = Files.walk(Path.of("src/main/java/dev/paxoskv/node/port"))) {
            Stream<Path> files = Stream.concat(adapters, port);
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                RECORDERS.forEach((api, recorder) -> recorder.matcher(source)
                        .results()
                        .forEach(call -> operations
                                .computeIfAbsent(api, _ -> new TreeSet<>())
                                .add(call.group(1))));
            }
        }
        return operations;
    }
}
