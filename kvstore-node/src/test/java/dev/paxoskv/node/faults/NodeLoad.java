package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One process of a node, with clients that write and watch over both APIs, and never leave it. Thread-safe. */
final class NodeLoad implements AutoCloseable {
    private static final Duration WRITE_PAUSE = Duration.ofMillis(500);
    private static final Duration WATCH_PAUSE = Duration.ofSeconds(1);
    private static final Pattern EXCLUDED = Pattern.compile("paxoskv_excluded\\{[^}]*reason=\"(\\w+)\"[^}]*} 1");

    private final Member node;
    private final Writes writes;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<OpenWatch> watches = ConcurrentHashMap.newKeySet();
    private final Set<String> exclusions = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** One connection, which has asked for the changes after a revision. */
    record OpenWatch(Watcher.Stream stream, long after, WatchLog log) {
        List<String> keys() {
            return log.changes().stream().map(WatchLog.Change::key).toList();
        }
    }

    NodeLoad(Member node, Writes writes) {
        this.node = node;
        this.writes = writes;
        for (StoreClient store : List.of(new RestStore(), new GrpcStore())) {
            repeat(WRITE_PAUSE, () -> {
                // an exclusion that ends before the next check shows only in failed requests
                if (write(store).isEmpty() && exclusions.isEmpty()) {
                    exclusion().ifPresent(exclusions::add);
                }
            });
        }
        repeat(WATCH_PAUSE, () -> watch(new RestWatch(Writes.PREFIX)));
        repeat(WATCH_PAUSE, () -> watch(new GrpcWatch(Writes.PREFIX)));
    }

    private void repeat(Duration pause, Runnable request) {
        threads.execute(() -> {
            try {
                while (!closed) {
                    request.run();
                    Await.pause(pause.toNanos());
                }
            } catch (RuntimeException failure) {
                if (!closed) {
                    writes.violated("a client of " + node.ports() + " has failed: " + failure);
                }
            }
        });
    }

    Member node() {
        return node;
    }

    /** Writes a new key, and returns it if the node has acknowledged it. */
    Optional<String> write() {
        return write(new RestStore());
    }

    private Optional<String> write(StoreClient store) {
        String key = writes.nextKey();
        Answer<?> answer = store.put(node, key, "1");
        writes.answered(node, key, answer);
        return answer instanceof Answer.Done<?> ? Optional.of(key) : Optional.empty();
    }

    private void watch(Watcher.Stream stream) {
        long revision = node.revision();
        if (revision < 0) {
            return;
        }
        OpenWatch watch = new OpenWatch(stream, revision, new WatchLog(stream + " at " + node.ports(), revision));
        watches.add(watch);
        try {
            stream.receive(node, watch.log());
        } catch (IOException | InterruptedException ended) {
            // a client notices that
        } finally {
            watches.remove(watch);
            writes.saw(watch.keys());
            watch.log().violation().ifPresent(writes::violated);
        }
    }

    List<OpenWatch> watches() {
        return List.copyOf(watches);
    }

    /** The reason for which the node is out now, according to its metrics. */
    Optional<String> exclusion() {
        return node.http()
                .text("/q/metrics")
                .map(EXCLUDED::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1));
    }

    /** The reasons for which clients have found the node out. The caller may clear them. */
    Set<String> exclusions() {
        return exclusions;
    }

    /** Kills the process, and ends its clients. */
    @Override
    public void close() {
        closed = true;
        node.close();
        threads.shutdownNow();
        threads.close();
    }
}
