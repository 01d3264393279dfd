package dev.paxoskv.node.cluster;

import static dev.paxoskv.node.cluster.Move.await;
import static dev.paxoskv.node.cluster.Move.etcdctl;
import static dev.paxoskv.node.cluster.Move.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real clients keep running behind HAProxy while {@code follow cutover} moves them from a real etcd. */
@Tag("full")
@Timeout(1800)
class CutoverClientsIT {
    private static final int MEGABYTES = Integer.getInteger("move.megabytes", 8);
    /** A comparison must end before its revision is compacted. */
    private static final int COMPACTION_SECONDS = 20 + MEGABYTES / 12;

    private static final String MAPS = "/api/v1/namespaces/shop/configmaps";
    private static final int TTL = 30;
    /** PostgreSQL does not run as root. It also detaches from Patroni, but ends with the namespace. */
    private static final String UNPRIVILEGED =
            "unshare --map-user=65534 --map-group=65534 --ipc --pid --fork --kill-child --mount-proc ";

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
    void aLockAndPatronisPrimarySurvive() throws IOException {
        assumeTrue(
                Commands.succeeds("bash", "-c", "hash patroni initdb pg_controldata && " + UNPRIVILEGED + "true"),
                "skipped: Patroni or PostgreSQL is not installed, or this machine allows no user namespaces");
        try (Move move = new Move(directory)) {
            NodeProcess etcd = move.startEtcd("etcd");
            move.startProxy();
            // One lease arrives by the snapshot, and the others by the follower.
            NodeProcess holder = move.start(etcdctl(move.proxy, "lock job --ttl " + TTL));
            await(holder, "the lock is held", () -> holder.output().contains("job/"));
            NodeProcess node = restore(move);
            NodeProcess follower = follow(move);
            NodeProcess waiter = move.start(etcdctl(move.proxy, "lock job --ttl " + TTL));
            NodePorts database = NodePorts.free(1).getFirst();
            String primary = "http://" + database.host() + ":" + database.http() + "/primary";
            NodeProcess patroni = move.serving(startPatroni(move, database), primary);
            await(
                    waiter,
                    "the second client waits",
                    () -> move.get(move.etcd, "--prefix job/").path("kvs").size() == 2);
            awaitDryRun(move, follower);
            JsonNode queue = move.get(move.etcd, "--prefix job/").path("kvs");
            JsonNode leader = move.get(move.etcd, "/service/db/leader").path("kvs");

            move.run(cutover(move));
            etcd.kill();
            outlast(move, move.node, node, TTL + 2);

            assertThat(move.get(move.node, "/service/db/leader").path("kvs"))
                    .hasSize(1)
                    .isEqualTo(leader);
            assertThat(patroni.output()).doesNotContainIgnoringCase("demot");
            move.run("curl --fail " + primary);
            assertThat(move.get(move.node, "--prefix job/").path("kvs")).isEqualTo(queue);
            assertThat(holder.isAlive()).as(holder::output).isTrue();
            assertThat(waiter.output()).doesNotContain("job/");
            holder.terminate();
            await(waiter, "the lock passes on", () -> waiter.output().contains("job/"));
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
        return "paxoskv follow cutover --max-pause 20s --switch ./switch --source " + url(move.etcd);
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

    private NodeProcess startPatroni(Move move, NodePorts ports) throws IOException {
        Files.writeString(directory.resolve("patroni.yaml"), """
                scope: db
                name: first
                restapi: {listen: '%1$s:%2$d', connect_address: '%1$s:%2$d'}
                etcd3: {hosts: '%1$s:%4$d', use_proxies: true}
                watchdog: {mode: 'off'}
                bootstrap:
                  dcs: {ttl: %5$d, loop_wait: 1, retry_timeout: 10}
                  initdb: [no-sync, locale: C]
                postgresql:
                  listen: '%1$s:%3$d'
                  connect_address: '%1$s:%3$d'
                  data_dir: '%6$s/postgresql'
                  pgpass: '%6$s/pgpass'
                  parameters: {unix_socket_directories: '', shared_buffers: 16MB, dynamic_shared_memory_type: mmap}
                  authentication:
                    superuser: {username: postgres, password: secret}
                    replication: {username: replicator, password: secret}
                """.formatted(
                        ports.host(), ports.http(), ports.grpc(), move.proxy.grpc(), TTL, directory));
        return move.start(UNPRIVILEGED + "patroni patroni.yaml");
    }
}
