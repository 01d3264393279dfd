package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.Pace;
import dev.paxoskv.node.faults.FaultPlan.Step;
import dev.paxoskv.node.simulation.clients.Call;
import dev.paxoskv.node.simulation.clients.Operations.Put;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Runs one step of the plan under load. Clients write, read and watch keys of this round during the faults and after them.
 * Then {@link Judge} checks all results. Not thread-safe.
 */
final class Round {
    static final int KEYS = 6;

    /** Further members have no writers and readers, so that the leader sends them their entries in batches. */
    private static final int MEMBERS_WITH_CLIENTS = 3;

    private static final int READERS = 3;
    private static final double READS_PER_SECOND = 40;
    private static final int WRITES_BEFORE = 20;
    private static final int WRITES_AFTER = 40;

    private final FaultCluster cluster;
    private final FaultInjector injector;
    private final JavaStore library;
    private final List<StoreClient> stores;
    private final Step step;
    private final String prefix;
    private final Recorder recorder = new Recorder();
    private final WriteGap gap = new WriteGap();
    private final List<String> keys;
    private final AtomicLong written = new AtomicLong();
    private volatile boolean open = true;

    /**
     * The result of a round.
     *
     * @param during longest time without an acknowledged write from the start of the faults until their end, in seconds
     * @param after the same from then on, until all nodes were ready and accepted more writes
     * @param elections how often a node became the leader
     * @param undecided the number of keys for which the linearizability check took too long
     */
    record Result(
            Step step,
            double during,
            double after,
            long elections,
            int calls,
            long undecided,
            List<String> violations) {

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "no write for %.2f s, %.2f s after the end; %d elections; %,d requests%s",
                    during,
                    after,
                    elections,
                    calls,
                    undecided == 0 ? "" : ", " + undecided + " keys undecided");
        }
    }

    Round(int number, FaultCluster cluster, FaultInjector injector, Step step) {
        this.cluster = cluster;
        this.injector = injector;
        this.library = new JavaStore(cluster);
        this.stores = List.of(new GrpcStore(), new RestStore(), library);
        this.step = step;
        this.prefix = "round-" + number + "/";
        this.keys = IntStream.range(0, KEYS).mapToObj(i -> prefix + i).toList();
    }

    Result run() {
        long before = markRevision("start") - 1;
        List<WatchLog> logs = List.of(
                new WatchLog("gRPC watcher", before),
                new WatchLog("REST watcher", before),
                new WatchLog("Java watcher", before));
        ExecutorService watchers = Executors.newVirtualThreadPerTaskExecutor();
        double[] gaps;
        long elections;
        try {
            watchers.execute(new Watcher(cluster, new GrpcWatch(prefix), logs.getFirst(), 0));
            watchers.execute(new Watcher(cluster, new RestWatch(prefix), logs.get(1), 1));
            watchers.execute(() -> library.watch(prefix, logs.getLast(), recorder::violation));
            long electionsBefore = cluster.elections();
            gaps = faultsUnderLoad();
            elections = cluster.elections() - electionsBefore;
            keys.forEach(this::readFinalValue);
            long end = markRevision("end");
            Await.until(
                    () -> "all watchers have received revision " + end + ": "
                            + logs.stream().map(WatchLog::revision).toList() + " " + recorder.violations(),
                    FaultCluster.PATIENCE,
                    () -> logs.stream().allMatch(log -> log.revision() >= end));
            checkThatMembersAreEqual(end);
            compactAfterOverload(end);
        } finally {
            watchers.shutdownNow();
            library.close();
        }
        Judge.judge(recorder.history(), logs).forEach(recorder::violation);
        return new Result(
                step,
                gaps[0],
                gaps[1],
                elections,
                recorder.history().calls().size(),
                recorder.history().undecided(),
                recorder.violations());
    }

    /** Writes a marker key, and returns its revision. All other revisions of this round are after or before it. */
    private long markRevision(String name) {
        String key = prefix + name;
        while (true) {
            Member node = cluster.member(ThreadLocalRandom.current().nextInt(FaultCluster.SIZE));
            long number = recorder.nextNumber();
            String value = Long.toString(number);
            Call call = recorder.write(number, new Put(key, value));
            Answer<StoreClient.Result> answer = stores.getFirst().put(node, key, value);
            recorder.end(call, answer);
            if (answer instanceof Answer.Done<StoreClient.Result>(StoreClient.Result result)) {
                return result.revision();
            }
        }
    }

    private double[] faultsUnderLoad() {
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
        try {
            startClients(clients);
            awaitWrites(WRITES_BEFORE);
            gap.begin();
            Runnable end = injector.start(step);
            gap.started();
            Await.pause(TimeUnit.MILLISECONDS.toNanos(step.millis()));
            if (step.leavesQuorum()) {
                Await.until("writes continue during: " + step, FaultCluster.PATIENCE, gap::survived);
            }
            double during = gap.take();
            end.run();
            cluster.awaitReady();
            awaitWrites(WRITES_AFTER);
            return new double[] {during, gap.take()};
        } finally {
            open = false;
            clients.close();
        }
    }

    /** Starts writers that each use one node, so that an unresponsive node blocks only them. Readers use any node. */
    private void startClients(ExecutorService clients) {
        for (int i = 0; i < MEMBERS_WITH_CLIENTS; i++) {
            int home = i;
            for (StoreClient client : stores) {
                Writer writer = new Writer(client, recorder, gap, keys);
                clients.execute(guarded(() -> {
                    writer.write(cluster.member(home));
                    written.incrementAndGet();
                }));
            }
        }
        for (int i = 0; i < READERS; i++) {
            Pace pace = new Pace(READS_PER_SECOND);
            clients.execute(guarded(() -> {
                pace.await();
                readAnyKey();
            }));
        }
    }

    private Runnable guarded(Runnable request) {
        return () -> {
            try {
                while (open) {
                    request.run();
                }
            } catch (RuntimeException failure) {
                recorder.violation("a client failed: " + failure);
            }
        };
    }

    private void readAnyKey() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        StoreClient client = stores.get(random.nextInt(stores.size()));
        read(client, random.nextInt(MEMBERS_WITH_CLIENTS), keys.get(random.nextInt(KEYS)), random.nextInt(4) == 0);
    }

    private boolean read(StoreClient client, int node, String key, boolean stale) {
        Call call = recorder.read(key, stale);
        Answer<StoreClient.Result> answer = client.get(cluster.member(node), key, stale);
        recorder.end(call, answer);
        return answer instanceof Answer.Done<StoreClient.Result>;
    }

    /** Reads the final value of a key from each node, for the check. */
    private void readFinalValue(String key) {
        for (int i = 0; i < FaultCluster.SIZE; i++) {
            int node = i;
            Await.until("a read of " + key, FaultCluster.PATIENCE, () -> read(stores.getFirst(), node, key, false));
        }
    }

    private void awaitWrites(int count) {
        long goal = written.get() + count;
        Await.until("clients write", FaultCluster.PATIENCE, () -> written.get() >= goal);
    }

    private void checkThatMembersAreEqual(long revision) {
        List<String> hashes = new ArrayList<>();
        for (Member member : cluster.members()) {
            Await.until(member.name() + " has applied revision " + revision, FaultCluster.PATIENCE, () -> {
                return member.revision() >= revision
                        && !member.http().hash(revision).isEmpty();
            });
            hashes.add(member.http().hash(revision));
        }
        if (hashes.stream().distinct().count() > 1) {
            recorder.violation("the members differ at revision " + revision + ": " + hashes);
        }
    }

    /** An overload writes tens of megabytes, and the nodes restart too often to compact them by age. */
    private void compactAfterOverload(long revision) {
        if (step.kinds().contains(FaultKind.OVERLOAD)) {
            cluster.command("compact", Long.toString(revision));
        }
    }

    /** Saves all calls to a file, for debugging. */
    void saveHistory(Path file) {
        try {
            Files.write(
                    file,
                    recorder.history().calls().stream().map(Call::toString).toList());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
