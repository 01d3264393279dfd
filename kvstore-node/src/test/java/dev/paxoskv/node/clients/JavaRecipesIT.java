package dev.paxoskv.node.clients;

import static dev.paxoskv.node.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.paxoskv.client.Admin;
import dev.paxoskv.client.FencedLock;
import dev.paxoskv.client.Keys;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.HttpReply;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the recipes of the Java client as processes, and kills the leader that they are connected to. The properties
 * {@code recipes.java.home} and {@code recipes.class.path} select another Java, and recipes that were built elsewhere.
 */
@Tag("full")
@Timeout(900)
class JavaRecipesIT {
    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();
    private String classPath = "";
    private String endpoints = "";

    private record Recipe(Process process, Path log) {
        String output() {
            try {
                return Files.readString(log);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        Recipe await(String text) {
            Await.until(
                    () -> "\"" + text + "\" in: " + output(),
                    PATIENCE,
                    () -> !process.isAlive() || output().contains(text));
            assertThat(output()).contains(text);
            return this;
        }
    }

    private Recipe start(String name) throws IOException {
        Path log = directory.resolve(name + processes.size() + ".log");
        Path java = Path.of(System.getProperty("recipes.java.home", System.getProperty("java.home")), "bin", "java");
        ProcessBuilder builder = new ProcessBuilder(
                java.toString(), "-Xmx64m", "-XX:TieredStopAtLevel=1", "-cp", classPath, "Recipes", name);
        builder.environment().put("PAXOSKV_ENDPOINTS", endpoints);
        processes.add(
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start());
        return new Recipe(processes.getLast(), log);
    }

    @AfterEach
    void stop() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void theRecipesContinueWhenTheLeaderIsKilled() throws Exception {
        classPath = System.getProperty("recipes.class.path", JavaRecipesTest.compileForClient(directory));
        try (TestCluster cluster = new TestCluster(3, directory)) {
            Member leader = cluster.start().awaitLeader();
            endpoints = Stream.concat(Stream.of(leader), cluster.members().stream())
                    .distinct()
                    .map(member -> member.ports().host() + ":" + member.ports().http())
                    .collect(Collectors.joining(","));
            try (PaxosKvClient kv =
                    PaxosKvClient.builder(endpoints).retryFor(PATIENCE).build()) {
                runRecipes(kv, leader);
                removeMember(kv.admin(), leader.name());
            }
        }
    }

    private void runRecipes(PaxosKvClient kv, Member leader) throws Exception {
        FencedLock held = kv.tryLock("locks/report", PATIENCE).orElseThrow();
        Recipe cache = start("cache").await("{}");
        Recipe changes = start("watch").await("watching");
        Recipe service = start("register").await("registered");
        changes.await("put services/web/instance-" + service.process().pid());
        Recipe elected = start("elect").await("leading");
        Recipe observer = start("observe").await("instance-" + elected.process().pid() + " leads");
        Recipe candidate = start("elect");
        Recipe lock = start("lock");
        Await.until(
                "both contenders wait",
                PATIENCE,
                () -> kv.count(Keys.prefix("locks/")) == 2 && kv.count(Keys.prefix("elections/")) == 2);

        leader.process().kill();

        String timer = kv.leases().grant(Duration.ofSeconds(16));
        kv.put("services/db", "up");
        Await.until(
                "the TTL of the recipes has passed",
                PATIENCE,
                () -> kv.leases().find(timer).isEmpty());
        assertThat(elected.output()).hasLineCount(1);
        assertThat(candidate.output() + lock.output()).isEmpty();
        held.close();
        assertThat(lock.await("fencing token").process().waitFor()).isZero();
        assertThat(kv.get("report")).isPresent();
        elected.process().destroy();
        candidate.await("leading");
        observer.await("instance-" + candidate.process().pid() + " leads");
        service.process().destroy();
        String web = "services/web/instance-" + service.process().pid() + "=localhost:8080";
        assertThat(cache.await("{services/db=up}")
                        .output()
                        .lines()
                        .map(line -> line.replace("stale: ", ""))
                        .distinct())
                .containsExactly("{}", "{" + web + "}", "{services/db=up, " + web + "}", "{services/db=up}");
    }

    /** A proxy passes the first transaction on, and drops its response. */
    @Test
    void aRetryAfterAnUnknownOutcomeCountsOnce() throws Exception {
        classPath = JavaRecipesTest.compileForClient(directory);
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (TestCluster cluster = new TestCluster(1, directory)) {
            Member member = cluster.start().awaitLeader();
            URI node = URI.create(
                    "http://" + member.ports().host() + ":" + member.ports().http());
            AtomicBoolean dropped = new AtomicBoolean();
            proxy.createContext("/", exchange -> relay(exchange, node, dropped));
            proxy.start();
            endpoints = "localhost:" + proxy.getAddress().getPort();

            assertThat(start("retry")
                            .await("outcome of a write is unknown")
                            .process()
                            .waitFor())
                    .isZero();
            assertThat(start("retry").process().waitFor()).isZero();

            try (PaxosKvClient kv = PaxosKvClient.builder(node.toString()).build()) {
                assertThat(kv.get("counter").orElseThrow().value()).hasToString("2");
            }
        } finally {
            proxy.stop(0);
        }
    }

    private static void relay(HttpExchange exchange, URI node, AtomicBoolean dropped) throws IOException {
        try (exchange;
                Http http = new Http(null, PATIENCE)) {
            String path = exchange.getRequestURI().toString();
            HttpReply reply = http.send(
                    node,
                    exchange.getRequestMethod(),
                    path,
                    exchange.getRequestBody().readAllBytes(),
                    Map.of("Content-Type", "application/json"));
            byte[] body = reply.body().readAllBytes();
            if (!path.endsWith("/txn") || dropped.getAndSet(true)) {
                reply.headers().forEach(exchange.getResponseHeaders()::set);
                exchange.getResponseHeaders().remove("Transfer-Encoding");
                exchange.sendResponseHeaders(reply.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private static void removeMember(Admin admin, String name) {
        MemberList before = admin.members();
        String id = before.members().stream()
                .filter(member -> member.name().equals(name))
                .findAny()
                .orElseThrow()
                .memberId();

        assertThat(admin.remove(id, before.configEpoch()).configEpoch()).isGreaterThan(before.configEpoch());
        assertThat(admin.members().removed()).containsExactly(id);
    }
}
