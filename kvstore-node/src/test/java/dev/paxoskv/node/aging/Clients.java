package dev.paxoskv.node.aging;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.aging.Connection.Kind;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All clients of the aging check, with their shares of the work. */
final class Clients implements AutoCloseable {
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    private final List<CompletableFuture<Void>> running = new ArrayList<>();
    private final Map<String, Tally> tallies = new TreeMap<>();
    private final AgedCluster cluster;
    private final @Nullable Path goClient;
    private final List<Integer> httpPorts;
    private final List<Integer> grpcPorts;
    private final List<Integer> allPorts;
    private final List<JetcdConnection> staying;
    private Vertx vertx = newVertx();

    /**
     * Opens a connection to each port, which stays open to the end.
     *
     * @param goClient the compiled Go client; null to use only the Java clients
     */
    Clients(AgedCluster cluster, @Nullable Path goClient) {
        this.cluster = cluster;
        this.goClient = goClient;
        httpPorts =
                cluster.members().stream().map(member -> member.ports().http()).toList();
        grpcPorts =
                cluster.members().stream().map(member -> member.ports().grpc()).toList();
        allPorts = Stream.concat(httpPorts.stream(), grpcPorts.stream()).toList();
        staying = allPorts.stream().map(this::jetcd).toList();
    }

    private static Vertx newVertx() {
        return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    }

    /** Starts the work. Go gets most of it, because it leaves the most CPU time to the nodes. */
    void start(Work work) {
        running.clear();
        tallies.clear();
        if (goClient == null) {
            startJava(work);
            return;
        }
        startJava(work.percent(10, 16));
        startProgram("go", List.of(goClient.toString()), allPorts, work.percent(89, 78));
        startProgram(
                "python",
                List.of("env", "PYTHONPATH=clients/python/src", "python3", "-B", "src/bench/clients/python/aging.py"),
                httpPorts,
                work.percent(1, 6));
    }

    /** A canceled call of HTTP/1.1 ends its connection, so these clients make few calls for their connections. */
    private void startJava(Work work) {
        reconnecting("jetcd", JetcdConnection.KINDS, allPorts, work.percent(20, 6), (port, tally) -> {
            tally.connected();
            return jetcd(port);
        });
        reconnecting(
                "REST, HTTP/2",
                HttpConnection.REST,
                httpPorts,
                work.percent(28, 20),
                (port, tally) -> http(port, HttpVersion.HTTP_2, tally));
        reconnecting(
                "REST, HTTP/1.1",
                HttpConnection.REST,
                httpPorts,
                work.percent(9, 39),
                (port, tally) -> http(port, HttpVersion.HTTP_1_1, tally));
        reconnecting(
                "JSON gateway",
                HttpConnection.GATEWAY,
                grpcPorts,
                work.percent(8, 35),
                (port, tally) -> http(port, HttpVersion.HTTP_1_1, tally));
        Tally tally = tally("jetcd, lasting connections");
        JavaLoad<JetcdConnection> load = new JavaLoad<>(JetcdConnection.KINDS, work.percent(35, 0), tally);
        for (JetcdConnection connection : staying) {
            tally.connected();
            run(() -> load.staying(staying.indexOf(connection), connection));
        }
    }

    private <C extends Connection> void reconnecting(
            String name, List<Kind<C>> kinds, List<Integer> ports, Work work, BiFunction<Integer, Tally, C> connect) {
        Tally tally = tally(name);
        JavaLoad<C> load = new JavaLoad<>(kinds, work, tally);
        for (int i = 0; i < JavaLoad.WORKERS; i++) {
            int worker = i;
            run(() ->
                    load.reconnecting(worker, random -> connect.apply(ports.get(random.nextInt(ports.size())), tally)));
        }
    }

    /** The program gets its work as JSON, and prints lines with a kind, an outcome and a number. */
    private void startProgram(String name, List<String> program, List<Integer> ports, Work work) {
        Tally tally = tally(name);
        List<String> command = new ArrayList<>(program);
        command.add(new ObjectMapper()
                .valueToTree(Map.of(
                        "ports",
                        ports,
                        "ca",
                        TestCertificates.NODE.authority().toString(),
                        "token",
                        cluster.token(),
                        "password",
                        AgedCluster.PASSWORD,
                        "calls",
                        work.calls(),
                        "connections",
                        work.connections(),
                        "seed",
                        work.seed(),
                        "only",
                        work.only()))
                .toString());
        run(() -> Tool.run(command, cluster.directory().resolve(name), limitFor(work))
                .lines()
                .map(line -> line.split(" ", 3))
                .forEach(words -> tally.add(words[0], words[1], Long.parseLong(words[2]))));
    }

    /** The time after which clients count as hanging. */
    static Duration limitFor(Work work) {
        return Duration.ofMinutes(30).plusMillis(5 * work.calls() + 50 * work.connections());
    }

    private Tally tally(String name) {
        return tallies.computeIfAbsent(name, _ -> new Tally());
    }

    private void run(Runnable worker) {
        running.add(CompletableFuture.runAsync(worker, threads));
    }

    /** Whether the work is done. Throws the exception of a client that gave up. */
    boolean areDone() {
        List<CompletableFuture<Void>> done =
                running.stream().filter(CompletableFuture::isDone).toList();
        done.forEach(CompletableFuture::join);
        return done.size() == running.size();
    }

    /** The calls of the last work, by client. */
    Map<String, Tally> tallies() {
        return tallies;
    }

    /** Ends the calls and connections that a library has started just after they were canceled. */
    void endLateCalls() {
        staying.forEach(JetcdConnection::cancel);
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
        vertx = newVertx();
    }

    /** Makes a call of each kind on each port, including lists and snapshots. Returns the failures. */
    List<String> tryAll() {
        List<String> failures = new ArrayList<>();
        allPorts.forEach(port -> failures.addAll(JavaLoad.tryAll(JetcdConnection.KINDS, jetcd(port))));
        httpPorts.forEach(port ->
                failures.addAll(JavaLoad.tryAll(HttpConnection.REST, http(port, HttpVersion.HTTP_2, new Tally()))));
        grpcPorts.forEach(port -> failures.addAll(
                JavaLoad.tryAll(HttpConnection.GATEWAY, http(port, HttpVersion.HTTP_1_1, new Tally()))));
        return failures;
    }

    private JetcdConnection jetcd(int port) {
        return new JetcdConnection(port, cluster::token);
    }

    private HttpConnection http(int port, HttpVersion version, Tally tally) {
        return new HttpConnection(vertx, port, version, cluster.token(), tally::connected);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        staying.forEach(JetcdConnection::close);
        vertx.close();
    }
}
