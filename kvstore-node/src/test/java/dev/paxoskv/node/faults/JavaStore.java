package dev.paxoskv.node.faults;

import dev.paxoskv.client.Keys;
import dev.paxoskv.client.Op;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.ReadOptions;
import dev.paxoskv.client.WatchOptions;
import dev.paxoskv.client.WriteOptions;
import dev.paxoskv.client.error.ConditionFailedException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.client.internal.http.Http;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.Terms;
import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/** Requests of the Java client, with its retries. The requests for a node start there, and fail over to the other members. */
final class JavaStore implements StoreClient, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Set<Integer> EXPECTED = Set.of(0, 429, 503, 504, 507);

    private final FaultCluster cluster;
    private final Map<Integer, RestClient> clients = new ConcurrentHashMap<>();

    JavaStore(FaultCluster cluster) {
        this.cluster = cluster;
    }

    /** Creates a client for the current members. */
    static RestClient connect(FaultCluster cluster, Member first) {
        List<URI> endpoints = Stream.concat(Stream.of(first), cluster.members().stream())
                .map(member -> URI.create(member.http().url()))
                .distinct()
                .toList();
        SSLSocketFactory tls =
                FaultCluster.TLS ? TestCertificates.ROOT.client().context().getSocketFactory() : null;
        return new RestClient(() -> new Http(tls, TIMEOUT), endpoints, Terms.LIBRARY).retrying(TIMEOUT);
    }

    @Override
    public Answer<Result> get(Member node, String key, boolean stale) {
        return send(
                node,
                (kv, revision) -> kv.get(key, stale ? new ReadOptions().stale() : new ReadOptions())
                        .map(entry -> new Result(
                                revision.getAsLong(), true, entry.value().text(), entry.modRevision()))
                        .orElseGet(() -> new Result(revision.getAsLong(), true, null, 0)));
    }

    @Override
    public Answer<Result> put(Member node, String key, String value) {
        return send(node, (kv, _) -> Result.written(kv.put(key, value), true));
    }

    @Override
    public Answer<Result> delete(Member node, String key) {
        return send(node, (kv, revision) -> {
            kv.delete(key);
            return Result.written(revision.getAsLong(), true);
        });
    }

    @Override
    public Answer<Result> swap(Member node, String key, Result read, String value) {
        return send(node, (kv, revision) -> {
            try {
                return Result.written(kv.put(key, value, new WriteOptions().ifRevision(read.modRevision())), true);
            } catch (ConditionFailedException _) {
                return Result.written(revision.getAsLong(), false);
            }
        });
    }

    @Override
    public Answer<Result> putBoth(Member node, String first, String second, String value) {
        return send(
                node,
                (kv, _) -> Result.written(
                        kv.txn()
                                .then(Op.put(first, value), Op.put(second, value))
                                .commit()
                                .revision(),
                        true));
    }

    /** Follows one watch until the thread is interrupted. Only the client resumes it. */
    void watch(String prefix, WatchLog log, Consumer<String> violations) {
        WatchOptions options =
                new WatchOptions().fromRevision(log.revision() + 1).onOutage(_ -> {});
        try (PaxosKvClient kv =
                PaxosKvClient.over(connect(cluster, cluster.awaitLeader()).retrying(FaultCluster.PATIENCE))) {
            kv.watch(Keys.prefix(prefix), options)
                    .forEach(event -> log.add(event.changes().stream()
                            .map(change -> new WatchLog.Change(
                                    event.revision(),
                                    change.key().text(),
                                    change.deleted() ? null : change.value().text()))
                            .toList()));
        } catch (InterruptedException _) {
            // the round is over
        } catch (PaxosKvException e) {
            violations.accept("the watch of the Java client failed: " + e);
        }
    }

    private interface Request {
        /** The judge needs the revision of the store also where the client does not return it. */
        Result send(PaxosKvClient kv, LongSupplier revision);
    }

    private Answer<Result> send(Member node, Request request) {
        List<String> revisions = new ArrayList<>();
        RestClient rest = clients.computeIfAbsent(node.index(), _ -> connect(cluster, node))
                .observed(answer -> revisions.add(answer.header("X-KV-Revision")));
        try {
            return new Answer.Done<>(request.send(PaxosKvClient.over(rest), () -> Long.parseLong(revisions.getLast())));
        } catch (PaxosKvException e) {
            if (!EXPECTED.contains(e.status())) {
                return new Answer.Wrong<>("the Java client threw " + e);
            }
            return e instanceof UnknownOutcomeException
                    ? new Answer.Unknown<>(e.toString())
                    : new Answer.Rejected<>(e.toString());
        }
    }

    @Override
    public void close() {
        clients.values().forEach(RestClient::close);
    }
}
