package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.HttpNode;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.faults.StoreClient.Result;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A client that keeps a key alive with a lease. The key must exist for the whole TTL after each renewal, and must vanish
 * after the last one. Runs until its thread is interrupted.
 */
final class LeaseClient implements Runnable {
    private static final long TTL_SECONDS = 5;
    private static final long TTL_NANOS = TimeUnit.SECONDS.toNanos(TTL_SECONDS);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int MAX_RENEWALS = 20;

    private final FaultCluster cluster;
    private final Consumer<String> violations;
    private final StoreClient store = new RestStore();

    LeaseClient(FaultCluster cluster, Consumer<String> violations) {
        this.cluster = cluster;
        this.violations = violations;
    }

    @Override
    public void run() {
        try {
            while (true) {
                live();
                Await.pause(PAUSE_NANOS);
            }
        } catch (CancellationException ended) {
            // the run is over
        }
    }

    private Member node() {
        return cluster.member(ThreadLocalRandom.current().nextInt(FaultCluster.SIZE));
    }

    private void live() {
        long sent = System.nanoTime();
        Answer<String> granted = post("/api/v1/leases", "{\"ttl\": \"" + TTL_SECONDS + "\"}");
        if (!(granted instanceof Answer.Done<String>(String body))) {
            return;
        }
        String lease = text(body, "id");
        String key = "lease/" + lease;
        Member node = node();
        Answer<Result> put = node.http()
                .rest(
                        node.http()
                                .request("/api/v1/kv/" + key + "?lease=" + lease)
                                .PUT(BodyPublishers.ofString("alive")),
                        response -> Result.written(0, response.statusCode() == 200));
        if (put instanceof Answer.Done<Result>(Result result) && result.succeeded()) {
            keepAlive(lease, key, sent + TTL_NANOS);
            Await.until(key + " vanishes after the last renewal", FaultCluster.PATIENCE, () -> isMissing(key));
        }
    }

    private void keepAlive(String lease, String key, long firstEnd) {
        long end = firstEnd;
        int renewals = ThreadLocalRandom.current().nextInt(MAX_RENEWALS);
        for (int i = 0; i < renewals; i++) {
            Await.pause(PAUSE_NANOS);
            boolean missing = isMissing(key);
            long now = System.nanoTime();
            if (missing && now - end < 0) {
                violations.accept(key + " vanished " + (end - now) / 1_000_000 + " ms before its lease could expire");
            }
            if (missing) {
                return;
            }
            long sent = System.nanoTime();
            if (post("/api/v1/leases/" + lease + "/keepalive", "") instanceof Answer.Done<String>(String body)
                    && !text(body, "ttl").isEmpty()) {
                end = sent + TTL_NANOS;
            }
        }
    }

    private boolean isMissing(String key) {
        return store.get(node(), key, false) instanceof Answer.Done<Result>(Result found) && found.value() == null;
    }

    private Answer<String> post(String target, String body) {
        Member node = node();
        return node.http()
                .rest(
                        node.http()
                                .request(target)
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString(body)),
                        HttpResponse::body);
    }

    private static String text(String json, String field) {
        return HttpNode.json(json).path(field).asText();
    }
}
