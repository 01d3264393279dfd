package dev.paxoskv.node.cluster;

import static dev.paxoskv.node.cluster.Move.await;
import static dev.paxoskv.node.cluster.Move.etcdctl;
import static dev.paxoskv.node.cluster.Move.url;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.internal.wire.Wire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real clients keep running behind HAProxy while {@code follow cutover} moves them from a real etcd.
 *
 * <p>Rivals for a lock or a role must never be two owners. The test prints the longest pause between two writes of an
 * API server. The property {@code move.megabytes} fills the store with that much other data.
 */
@Tag("full")
@Timeout(1800)
class CutoverClientsIT {
    private static final int MEGABYTES = Integer.getInteger("move.megabytes", 8);
    /** A comparison must end before its revision is compacted. */
    private static final int COMPACTION_SECONDS = 20 + MEGABYTES / 12;

    private static final String MAPS = "/api/v1/namespaces/shop/configmaps";
    /** Patroni's default. */
    private static final int TTL = 30;

    private static final String REDIRECT = "bash -e redirect";
    private static final String UNTIL_KILLED = "while kill -0 $PPID; do sleep 0.1; done";

    private record Writes(List<String> acknowledged, int failed, Duration longestGap) {}

    @TempDir
    Path directory;

    @Test
    void theApiServerLosesNoWriteAndListsNothingAgain() throws Exception {
        assumeTrue(KubeApiServer.isInstalled(), "the program kube-apiserver is not installed");
        try (Move move = new Move(directory)) {
            NodeProcess etcd = move.startEtcd("etcd");
            move.fill("/filler/", 32 * MEGABYTES, 32 << 10);
            move.startProxy();
            NodeProcess node = restore(move);
            NodeProcess follower = follow(move);
            try (KubeApiServer server = new KubeApiServer(
                    List.of(move.proxy),
                    directory.resolve("kube"),
                    "--etcd-compaction-interval=" + COMPACTION_SECONDS + "s")) {
                server.awaitReady();
                server.send("POST", "/api/v1/namespaces", named("shop"));
                Future<List<String>> events = watchUntilLast(server);
                awaitDryRun(move, follower);
                // Idle watches will resume at revisions that etcd no longer has.
                awaitCompaction(move, move.etcd, etcd);
                List<String> listings = listings(server);

                AtomicBoolean done = new AtomicBoolean();
                Future<Writes> writer = inBackground(() -> write(server, done));
                try {
                    System.out.println(move.run(cutover(move)));
                    etcd.kill();
                    awaitCompaction(move, move.node, node);
                } finally {
                    done.set(true);
                }
                Writes writes = writer.get(5, TimeUnit.MINUTES);
                System.out.printf(
                        "cut-over with %d MiB: longest gap %d ms, %d writes acknowledged, %d failed%n",
                        MEGABYTES,
                        writes.longestGap().toMillis(),
                        writes.acknowledged().size(),
                        writes.failed());

                List<String> stored = server.send("GET", MAPS, "")
                        .path("items")
                        .valueStream()
                        .map(item -> item.at("/metadata/name").asText())
                        .toList();
                assertThat(move.get(move.node, "--prefix /registry/configmaps/shop/ --limit 1")
                                .path("count")
                                .asInt())
                        .isEqualTo(stored.size());
                server.send("POST", MAPS, named("last"));
                assertThat(stored).isNotEmpty().containsAll(writes.acknowledged());
                assertThat(events.get(5, TimeUnit.MINUTES)).containsExactlyInAnyOrderElementsOf(stored);
                assertThat(listings(server)).isNotEmpty().isEqualTo(listings);
            }
        }
    }

    @Test
    void clientsWithDefaultSettingsKeepTheirLocks() throws IOException {
        try (Move move = new Move(directory);
                DiscoveringClients clients = new DiscoveringClients(move, directory)) {
            NodeProcess etcd = move.startEtcd("etcd");
            move.startProxy();
            // One lease arrives by the snapshot, and the others by the follower.
            NodeProcess holder = move.start(etcdctl(move.proxy, "lock job --ttl " + TTL));
            await(holder, "the lock is held", () -> holder.output().contains("job/"));
            NodeProcess node = restore(move);
            NodeProcess follower = follow(move);
            NodeProcess waiter = move.start(etcdctl(move.proxy, "lock job --ttl " + TTL));
            clients.start();
            prepareRedirect(move, etcd);
            await(
                    waiter,
                    "the second client waits",
                    () -> move.get(move.etcd, "--prefix job/").path("kvs").size() == 2);
            awaitDryRun(move, follower);
            JsonNode queue = move.get(move.etcd, "--prefix job/").path("kvs");
            List<JsonNode> locks = clients.locks(move.etcd);

            System.out.println(move.run(cutover(move, REDIRECT) + " --stopped-for 1s"));
            assertThat(status(move).path("complete").asBoolean()).isTrue();
            outlast(move, move.node, node, TTL + 2);

            assertThat(clients.locks(move.node)).isEqualTo(locks);
            assertThat(clients.outputOfPrimary()).doesNotContainIgnoringCase("demot");
            clients.handOverAndVerify();
            assertThat(move.get(move.node, "--prefix job/").path("kvs")).isEqualTo(queue);
            assertThat(holder.isAlive()).as(holder::output).isTrue();
            assertThat(waiter.output()).doesNotContain("job/");
            holder.terminate();
            await(waiter, "the lock passes on", () -> waiter.output().contains("job/"));
        }
    }

    /** The pauses may cost a client its lock, so this test does not say who the owners are. */
    @Test
    void noRoleHasTwoOwnersIfTheCommandIsKilledAtEachStep() throws IOException {
        try (Move move = new Move(directory);
                DiscoveringClients clients = new DiscoveringClients(move, directory)) {
            NodeProcess etcd = move.startEtcd("etcd");
            move.startProxy();
            NodeProcess node = restore(move);
            follow(move);
            clients.start();
            prepareRedirect(move, etcd);

            for (String step : List.of("sealed", "fenced", "copied")) {
                killAfter(step, move.start(cutover(move, UNTIL_KILLED)));
                move.run("paxoskv follow abort --source " + url(move.etcd));
            }

            Program onlyBalancer = move.attempt(cutover(move) + " --timeout 6s");
            System.out.println(onlyBalancer.output());
            assertThat(onlyBalancer.exitCode()).as(onlyBalancer.output()).isEqualTo(4);
            assertThat(status(move).path("state").asText()).isEqualTo("sealed");

            killAfter("redirected", move.start(cutover(move, REDIRECT + "; echo 0s redirected; " + UNTIL_KILLED)));
            for (String step : List.of("switched", "verified", "live")) {
                killAfter(step, move.start(cutover(move, REDIRECT) + " --assume-fenced --stopped-for 5m"));
                if (status(move).path("state").asText().equals("live")) {
                    break; // a signal can arrive a step late
                }
            }
            assertThat(status(move).path("complete").asText()).isEqualTo("false");
            move.run(cutover(move, REDIRECT) + " --stopped-for 1s");
            assertThat(status(move).path("complete").asBoolean()).isTrue();

            outlast(move, move.node, node, TTL + 2);
            clients.handOverAndVerify();
        }
    }

    @Test
    void aStoppedFollowerLetsNoLeaseExpire() {
        try (Move move = new Move(directory)) {
            NodeProcess etcd = move.startEtcd("etcd");
            restore(move);
            NodeProcess follower = follow(move);
            NodeProcess holder = move.start(etcdctl(move.etcd, "lock job --ttl 5"));
            await(
                    follower,
                    "the lock is copied",
                    () -> move.get(move.node, "--prefix job/").has("kvs"));

            follower.kill();
            holder.kill();
            outlast(move, move.etcd, etcd, 10);

            assertThat(move.get(move.etcd, "--prefix job/").path("kvs")).isEmpty();
            assertThat(move.get(move.node, "--prefix job/").path("kvs")).hasSize(1);
            await(
                    follow(move),
                    "the expiry is copied",
                    () -> !move.get(move.node, "--prefix job/").has("kvs"));
        }
    }

    private static NodeProcess restore(Move move) {
        move.run(etcdctl(move.etcd, "snapshot save etcd.db"));
        move.restore("--follow");
        return move.startNode();
    }

    private static NodeProcess follow(Move move) {
        return move.start("paxoskv follow run --source " + url(move.etcd));
    }

    private static String cutover(Move move) {
        return cutover(move, Move.SWITCH);
    }

    private static String cutover(Move move, String script) {
        return "paxoskv follow cutover --max-pause 20s --switch '%s' --source %s --client-address %s"
                .formatted(script, url(move.etcd), url(move.proxy));
    }

    private static JsonNode status(Move move) {
        return Wire.tree(move.attempt("paxoskv follow status -o json").output().getBytes(UTF_8));
    }

    /** Sends SIGKILL as soon as the command reports this step. */
    private static void killAfter(String step, NodeProcess command) {
        Pattern line = Pattern.compile("\\ds " + step);
        long end = System.nanoTime() + TestCluster.PATIENCE.toNanos();
        while (!line.matcher(command.output()).find()) {
            assertThat(command.isAlive() && System.nanoTime() < end)
                    .as(() -> step + ":\n" + command.output())
                    .isTrue();
            Await.nextCheck();
        }
        command.kill();
        System.out.println("killed after " + step + ":\n" + command.output());
    }

    private static void awaitDryRun(Move move, NodeProcess follower) {
        await(follower, "the dry run passes", () -> {
            Program dryRun = move.attempt(cutover(move) + " --dry-run");
            System.out.println(dryRun.output());
            return dryRun.exitCode() == 0;
        });
    }

    /** Waits until a new lease has expired, so that each shorter one that still exists must have been renewed. */
    private static void outlast(Move move, NodePorts store, NodeProcess process, int ttl) {
        move.putWithLease(store, "witness", ttl);
        await(process, "a lease expires", () -> !move.get(store, "witness").has("kvs"));
    }

    /** Waits for the API server's next compaction. Its first round only notes a revision. */
    private static void awaitCompaction(Move move, NodePorts store, NodeProcess process) {
        await(
                process,
                "the API server notes a revision",
                () -> move.get(store, "compact_rev_key").has("kvs"));
        long noted =
                move.get(store, "compact_rev_key").at("/kvs/0/mod_revision").asLong();
        await(
                process,
                "the API server compacts",
                () -> move.attempt(etcdctl(store, "get any --rev " + (noted - 1)))
                        .output()
                        .contains("has been compacted"));
    }

    private static List<String> listings(KubeApiServer server) throws IOException, InterruptedException {
        return server.attempt("GET", "/metrics", "")
                .body()
                .lines()
                .filter(line -> line.startsWith("apiserver_watch_cache_initializations_total"))
                .toList();
    }

    private static Future<List<String>> watchUntilLast(KubeApiServer server) throws IOException, InterruptedException {
        Stream<JsonNode> events = server.events(MAPS);
        return inBackground(() -> {
            try (events) {
                return events.map(event -> event.at("/object/metadata/name").asText())
                        .takeWhile(name -> !name.equals("last"))
                        .toList();
            }
        });
    }

    /** Creates up to 50 objects a second. */
    private static Writes write(KubeApiServer server, AtomicBoolean done) throws IOException, InterruptedException {
        List<String> acknowledged = new ArrayList<>();
        int sent = 0;
        long longest = 0;
        long last = System.nanoTime();
        while (!done.get()) {
            String name = "map-" + sent++;
            int status = server.attempt("POST", MAPS, named(name)).statusCode();
            long now = System.nanoTime();
            longest = Math.max(longest, now - last);
            if (status == 201) {
                acknowledged.add(name);
                last = now;
            }
            Await.pause(Duration.ofMillis(20).toNanos());
        }
        return new Writes(acknowledged, sent - acknowledged.size(), Duration.ofNanos(longest));
    }

    private static String named(String name) {
        return "{\"metadata\": {\"name\": \"" + name + "\"}}";
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    /** Writes the switch for clients that discover members: it also kills etcd, whose client port a proxy then takes. */
    private void prepareRedirect(Move move, NodeProcess etcd) throws IOException {
        Files.writeString(
                directory.resolve("redirect.cfg"), """
                global
                  maxconn 400
                listen member
                  bind %1$s:%2$d
                  mode tcp
                  timeout connect 5s
                  timeout client 1h
                  timeout server 1h
                  server node %1$s:%3$d
                """.formatted(NodePorts.HOST, move.etcd.grpc(), move.node.grpc()));
        move.start("sh -c 'while kill -0 " + etcd.pid() + "; do sleep 0.1; done; exec haproxy -db -f redirect.cfg'");
        Files.writeString(directory.resolve("redirect"), """
                %s --stop "$PWD/etcd"
                until curl --silent --fail --output /dev/null %s/health; do sleep 0.05; done
                """.formatted(Move.SWITCH, url(move.etcd)));
    }
}
