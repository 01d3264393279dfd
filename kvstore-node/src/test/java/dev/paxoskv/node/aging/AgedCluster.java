package dev.paxoskv.node.aging;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.CheapLogins;
import dev.paxoskv.node.cluster.HttpNode;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.Program;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Three nodes with TLS, logins and some data, and their administrator. No node restarts, because that would hide its leaks. */
final class AgedCluster implements AutoCloseable {
    static final String PASSWORD = "aging";
    static final String LOGIN = "{'user': 'root', 'password': '" + PASSWORD + "'}";
    static final String FIXED_KEY = "fixed";

    /** The lease 1 owns this lock all the time. */
    static final String HELD_LOCK = "held";

    /** The keys below {@code large/}. A stream sends them in several parts. */
    static final int LARGE_KEYS = 28;

    private static final int LARGE_BYTES = 128 << 10;
    private static final Duration REQUEST_LIMIT = Duration.ofMinutes(1);

    /** Caches, the log and the history are small, so that their growth does not look like a leak. */
    private static final String OPTIONS =
            "-Xmx512m -Dpaxoskv.storage.cache-megabytes=1 -Dpaxoskv.storage.tail-entries=10000"
                    + " -Dpaxoskv.storage.checkpoint-interval=2s -Dpaxoskv.compaction.retention=10s ";

    private final TestCluster cluster;
    private final Path directory;
    private volatile String token = "";

    AgedCluster(Path directory, Path launcher, String javaOptions) {
        this.directory = directory;
        cluster = TestCluster.in(directory)
                .tls(true)
                .clientTimeout(REQUEST_LIMIT)
                .launchedBy(launcher)
                .with("PAXOSKV_JAVA_OPTS", OPTIONS + javaOptions)
                .build(3);
    }

    void start() {
        Member first = cluster.start().member(0);
        for (int key = 0; key < LARGE_KEYS; key++) {
            call(first, "PUT /api/v1/kv/large/" + key, "x".repeat(LARGE_BYTES));
        }
        call(first, "PUT /api/v1/kv/" + FIXED_KEY, "value");
        call(first, "POST /api/v1/leases", "{'ttl': 1000000, 'id': '0000000000000001'}");
        call(first, "POST /api/v1/locks/" + HELD_LOCK, "{'lease': '0000000000000001'}");
        CheapLogins.addUser(first.ports(), true, "root", PASSWORD);
        call(first, "PUT /api/v1/auth/users/root/roles/root", "");
        call(first, "POST /api/v1/auth/enable", "");
        token = json(first, "POST /api/v1/auth/login", LOGIN).required("token").asText();
    }

    List<Member> members() {
        return cluster.members();
    }

    Path directory() {
        return directory;
    }

    /** A token of the user root. */
    String token() {
        return token;
    }

    /** Transfers the leadership, or freezes the leader until the other members have elected a new one. */
    void changeLeader(boolean freeze) {
        String name = json(cluster.member(0), "GET /api/v1/cluster?confirmed=true", "")
                .at("/leader/name")
                .asText();
        Member leader = members().stream()
                .filter(member -> member.name().equals(name))
                .findAny()
                .orElse(cluster.member(0));
        Member other = cluster.member((leader.index() + 1) % members().size());
        if (!freeze) {
            call(other, "PUT /api/v1/cluster/leader", "{}");
            return;
        }
        leader.process().pause();
        try {
            call(other, "PUT /api/v1/kv/" + FIXED_KEY, "value");
        } finally {
            leader.process().resume();
        }
    }

    /** The value of each series. */
    Map<String, Double> metrics(Member member) {
        Map<String, Double> series = new TreeMap<>();
        new String(call(member, "GET /q/metrics", ""), UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#") && !line.endsWith("Inf"))
                .forEach(line -> {
                    int space = line.lastIndexOf(' ');
                    series.put(line.substring(0, space), Double.valueOf(line.substring(space + 1)));
                });
        return series;
    }

    /** Saves a backup, and verifies it with the command line. */
    void requireBackup(Member member) throws IOException {
        Path file = Files.write(
                directory.resolve(member.name() + ".snapshot"), call(member, "GET /api/v1/admin/snapshot", ""));
        Program status = Program.run(directory, "snapshot", "status", file.toString());
        if (status.exitCode() != 0) {
            throw new IllegalStateException("the backup of " + member.name() + " is invalid: " + status.output());
        }
    }

    private JsonNode json(Member member, String line, String body) {
        return HttpNode.json(new String(call(member, line, body), UTF_8));
    }

    /** Repeats a request until it has taken effect. Its body has single quotes in place of double quotes. */
    private byte[] call(Member member, String line, String body) {
        String[] words = line.split(" ", 2);
        HttpRequest.Builder request = member.http()
                .request(words[1])
                .method(words[0], BodyPublishers.ofString(body.replace('\'', '"')))
                .header("Content-Type", "application/json");
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        long end = System.nanoTime() + TestCluster.PATIENCE.toNanos();
        String problem = "";
        while (member.process().isAlive() && System.nanoTime() < end) {
            try {
                HttpResponse<byte[]> response = member.http()
                        .client()
                        .sendAsync(request.build(), BodyHandlers.ofByteArray())
                        .orTimeout(REQUEST_LIMIT.toSeconds(), TimeUnit.SECONDS)
                        .join();
                problem = new String(response.body(), UTF_8);
                if (response.statusCode() == 200 || response.statusCode() == 201 || problem.contains("_exists\"")) {
                    return response.body();
                }
                if (!Set.of(409, 429, 503, 504).contains(response.statusCode())) {
                    break;
                }
            } catch (CompletionException unreachable) {
                problem = unreachable.toString();
            }
            Await.pause(TimeUnit.MILLISECONDS.toNanos(100));
        }
        throw new IllegalStateException(line + " failed on " + member.name() + ": " + problem + "; the node printed:\n"
                + member.process().output());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
