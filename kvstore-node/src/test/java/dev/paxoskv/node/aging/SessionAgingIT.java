package dev.paxoskv.node.aging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.SessionCalls;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.client.internal.wire.LeaseWire;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.PackagedProgram;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.simulation.Tier;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members keep nothing of client sessions that have ended. Each session makes one write; one in ten is left to expire. */
@Tag("full")
class SessionAgingIT {
    private static final int SESSIONS = Tier.size(1_000, 100_000);
    private static final int WORKERS = 50;
    private static final int TTL_SECONDS = 15;
    private static final Call WRITE =
            KeyCalls.inPath(Bytes.of(AgedCluster.FIXED_KEY)).put(new byte[16]);

    @Test
    void memoryIsFlatAfterManyShortSessions(@TempDir Path directory) throws Exception {
        try (AgedCluster cluster = new AgedCluster(
                directory, PackagedProgram.LAUNCHER, "-XX:TieredStopAtLevel=1 -Dpaxoskv.storage.tail-entries=100")) {
            cluster.start();
            List<Baseline> baselines = cluster.members().stream()
                    .map(member -> new Baseline(cluster, member))
                    .toList();
            runSessions(cluster, SESSIONS / 20);
            awaitNone(baselines, Baseline::wrongGauges);
            baselines.forEach(Baseline::warmedUp);

            runSessions(cluster, SESSIONS);

            awaitNone(baselines, Baseline::wrongGauges);
            awaitNone(baselines, baseline -> baseline.growth(SESSIONS / 2));
            baselines.forEach(baseline -> System.out.println(baseline.summary()));
        }
    }

    private static void awaitNone(List<Baseline> baselines, Function<Baseline, List<String>> problems) {
        for (Baseline baseline : baselines) {
            Await.until(
                    () -> "the end of " + problems.apply(baseline),
                    TestCluster.PATIENCE,
                    () -> problems.apply(baseline).isEmpty());
        }
    }

    private static void runSessions(AgedCluster cluster, int count) throws Exception {
        List<Future<?>> workers = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(WORKERS)) {
            for (int i = 0; i < WORKERS; i++) {
                Member member = cluster.members().get(i % cluster.members().size());
                workers.add(threads.submit(() -> work(member, count / WORKERS)));
            }
        }
        for (Future<?> worker : workers) {
            worker.get();
        }
    }

    /** Keeps one connection, because a handshake for each session would take most of the time. */
    private static void work(Member member, int sessions) {
        URI node = URI.create(member.http().url());
        try (RestClient client = new RestClient(SessionAgingIT::connection, List.of(node), Terms.LIBRARY)
                .retrying(TestCluster.PATIENCE)) {
            for (int i = 0; i < sessions; i++) {
                String id = client.send(SessionCalls.open(TTL_SECONDS), LeaseWire.Granted.class)
                        .id();
                assertThat(client.send(SessionCalls.numbered(WRITE, id, 1, 1)).header("X-KV-Result"))
                        .isNotEmpty();
                if (i % 10 != 0) {
                    var _ = client.find(SessionCalls.close(id));
                }
            }
        }
    }

    private static Http connection() {
        Http http = new Http(TestCertificates.ROOT.client().context().getSocketFactory(), TestCluster.PATIENCE);
        http.setLogin(new UserPassword("root", AgedCluster.PASSWORD).login());
        return http;
    }
}
