package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.watch.WatchResponse;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses jetcd, etcd's client library for Java, while one node after the other is killed. No lock and no election may have two
 * owners, and a watcher must get each acknowledged write once, in order. {@code client-libraries} does the same with other
 * libraries.
 */
@Tag("full")
class JetcdIT {
    private static final int WORKERS = 3;
    private static final long TTL_SECONDS = 10;
    private static final long CALL_SECONDS = 30;

    /** The number of operations that each part must complete after a node was killed, before the node starts again. */
    private static final int PROGRESS = 10;

    @TempDir
    Path directory;

    private final List<String> violations = new ArrayList<>();
    private final Exclusive lock = new Exclusive("the lock");
    private final Exclusive election = new Exclusive("the election");
    private final List<Long> written = new ArrayList<>();
    private final ConcurrentLinkedQueue<Long> watched = new ConcurrentLinkedQueue<>();
    private volatile boolean stopping;

    @Test
    void clientsContinueWhileNodesAreKilled() throws Exception {
        try (TestCluster cluster = new TestCluster(3, directory).start();
                Client client = Client.builder().endpoints(endpoints(cluster)).build()) {
            long start = client.getKVClient()
                    .get(key("start"))
                    .get(CALL_SECONDS, TimeUnit.SECONDS)
                    .getHeader()
                    .getRevision();
            WatchOption fromStart =
                    WatchOption.builder().isPrefix(true).withRevision(start + 1).build();
            try (Watch.Watcher _ = client.getWatchClient().watch(key("writes/"), fromStart, this::changed)) {
                killEachNode(cluster, client);
                long last = written.getLast();
                Await.until(
                        () -> "the watcher has got revision " + last + "; it has " + watched.size() + " changes",
                        TestCluster.PATIENCE,
                        () -> watched.contains(last));
            }
        }
        assertThat(violations).isEmpty();
        assertThat(List.copyOf(watched)).isSorted().doesNotHaveDuplicates().containsAll(written);
    }

    private static List<URI> endpoints(TestCluster cluster) {
        return cluster.members().stream()
                .map(member -> URI.create("http://127.0.0.1:" + member.ports().grpc()))
                .toList();
    }

    private void changed(WatchResponse response) {
        response.getEvents().forEach(event -> watched.add(event.getKeyValue().getModRevision()));
    }

    private void killEachNode(TestCluster cluster, Client client) throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < WORKERS; i++) {
                threads.execute(() -> compete(client, session -> lockOnce(client, session)));
                threads.execute(() -> compete(client, session -> leadOnce(client, session)));
            }
            threads.execute(() -> write(client));
            try {
                for (Member member : cluster.members()) {
                    awaitProgress();
                    member.process().kill();
                    awaitProgress();
                    member.process().start();
                    member.awaitReady();
                }
            } finally {
                stopping = true;
            }
        }
    }

    private void awaitProgress() {
        int locks = lock.visits.get() + PROGRESS;
        int elections = election.visits.get() + PROGRESS;
        int writes = writes() + PROGRESS;
        Await.until(
                () -> "progress of all clients: " + lock.visits + " locks, " + election.visits + " elections, "
                        + writes() + " writes",
                TestCluster.PATIENCE,
                () -> lock.visits.get() >= locks && election.visits.get() >= elections && writes() >= writes);
    }

    private int writes() {
        synchronized (written) {
            return written.size();
        }
    }

    private void write(Client client) {
        for (int i = 0; !stopping; i++) {
            try {
                long revision = client.getKVClient()
                        .put(key("writes/" + i % 10), key(Integer.toString(i)))
                        .get(CALL_SECONDS, TimeUnit.SECONDS)
                        .getHeader()
                        .getRevision();
                synchronized (written) {
                    written.add(revision);
                }
            } catch (ExecutionException | TimeoutException unknown) {
                // the write may have taken effect
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    /** A task with a session. It fails if a node is lost. */
    private interface Task {
        void run(Session session) throws ExecutionException, TimeoutException, InterruptedException;
    }

    /** Repeats a task. After a failure, it continues with a new session. */
    private void compete(Client client, Task task) {
        while (!stopping) {
            try (Session session = new Session(client)) {
                while (!stopping) {
                    task.run(session);
                }
            } catch (ExecutionException | TimeoutException lostNode) {
                // the next session uses another node
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    private void lockOnce(Client client, Session session)
            throws ExecutionException, TimeoutException, InterruptedException {
        ByteSequence held =
                result(client.getLockClient().lock(key("lock"), session.lease)).getKey();
        lock.visit(session);
        var _ = result(client.getLockClient().unlock(held));
    }

    private void leadOnce(Client client, Session session)
            throws ExecutionException, TimeoutException, InterruptedException {
        LeaderKey leader = result(client.getElectionClient().campaign(key("election"), session.lease, key("me")))
                .getLeader();
        election.visit(session);
        var _ = result(client.getElectionClient().resign(leader));
    }

    private static <T> T result(CompletableFuture<T> call)
            throws ExecutionException, TimeoutException, InterruptedException {
        return call.get(CALL_SECONDS, TimeUnit.SECONDS);
    }

    private static ByteSequence key(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    /** A lease that is renewed until it is closed. */
    private static final class Session implements AutoCloseable, StreamObserver<LeaseKeepAliveResponse> {
        private final Client client;
        private final long lease;
        private final CloseableClient renewals;
        private volatile long renewed = System.nanoTime();

        Session(Client client) throws ExecutionException, TimeoutException, InterruptedException {
            this.client = client;
            lease = result(client.getLeaseClient().grant(TTL_SECONDS)).getID();
            renewals = client.getLeaseClient().keepAlive(lease, this);
        }

        boolean isValid() {
            return System.nanoTime() - renewed < TimeUnit.SECONDS.toNanos(TTL_SECONDS);
        }

        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            renewed = System.nanoTime();
        }

        @Override
        public void onError(Throwable lost) {}

        @Override
        public void onCompleted() {}

        @Override
        public void close() {
            renewals.close();
            var _ = client.getLeaseClient().revoke(lease); // if this fails, the lease expires
        }
    }

    /** Something that only one worker may own at a time. */
    private final class Exclusive {
        private final String name;
        private final AtomicInteger inside = new AtomicInteger();
        private final AtomicInteger visits = new AtomicInteger();

        Exclusive(String name) {
            this.name = name;
        }

        void visit(Session session) {
            boolean alone = inside.incrementAndGet() == 1;
            Await.pause(TimeUnit.MILLISECONDS.toNanos(5));
            alone = inside.decrementAndGet() == 0 && alone;
            if (!alone && session.isValid()) {
                synchronized (violations) {
                    violations.add("two workers had " + name);
                }
            }
            visits.incrementAndGet();
        }
    }
}
