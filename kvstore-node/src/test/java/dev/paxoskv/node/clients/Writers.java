package dev.paxoskv.node.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.Op;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Workers in Java and Python that write unique values below {@code once/}, without conditions and without retries of their
 * own. The workers of a language share a client, which loses one result in twenty.
 */
final class Writers implements AutoCloseable {
    private static final int WORKERS = 24;
    private static final int LOSS_PERIOD = 20;

    private final Map<String, Long> revisions = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(WORKERS + 1);
    private final List<Future<?>> running = new ArrayList<>();
    private final List<LossyRelay> ofJava;
    private final List<LossyRelay> ofPython;
    private final PaxosKvClient kv;
    private final Process python;
    private final Path log;
    private int started;

    Writers(List<Member> members, Path directory) throws IOException {
        ofJava = relays(members);
        ofPython = relays(members.reversed());
        kv = connect(urls(ofJava));
        log = directory.resolve("python.log");
        ProcessBuilder builder = new ProcessBuilder(
                "python3",
                "-B",
                "src/test/resources/clients/writers.py",
                urls(ofPython),
                Long.toString(TestCluster.PATIENCE.toSeconds()),
                Integer.toString(WORKERS));
        builder.environment().put("PYTHONPATH", "clients/python/src");
        python = builder.redirectError(log.toFile()).start();
    }

    static PaxosKvClient connect(String... endpoints) {
        return PaxosKvClient.builder(endpoints)
                .retryFor(TestCluster.PATIENCE)
                .exactlyOnce()
                .build();
    }

    private static List<LossyRelay> relays(List<Member> members) {
        return members.stream()
                .map(member -> new LossyRelay(member, LOSS_PERIOD))
                .toList();
    }

    private static String urls(List<LossyRelay> relays) {
        return relays.stream().map(LossyRelay::url).collect(Collectors.joining(","));
    }

    /** Starts writes, half of them in each language. */
    void start(int count) {
        int from = started;
        started += count / 2;
        List<String> values = IntStream.range(from, started)
                .mapToObj(number -> "python-" + number)
                .toList();
        running.add(threads.submit(() -> {
            writeInPython(values);
            return null;
        }));
        IntStream.range(from, started).forEach(number -> running.add(threads.submit(() -> writeInJava(number))));
    }

    private void writeInJava(int number) {
        String key = "once/java/" + number % 100;
        String value = "java-" + number;
        revisions.put(
                value,
                number % 4 == 0 ? kv.txn().then(Op.put(key, value)).commit().revision() : kv.put(key, value));
    }

    private void writeInPython(List<String> values) throws IOException {
        python.outputWriter(UTF_8).append(String.join(" ", values)).append('\n').flush();
        String line = python.inputReader(UTF_8).readLine();
        assertThat(line).as("Python has printed: %s", Files.readString(log)).isNotNull();
        String[] results = line.split(" ", -1);
        for (int i = 0; i < values.size(); i++) {
            revisions.put(values.get(i), Long.valueOf(results[i]));
        }
    }

    boolean areDone() {
        return running.stream().allMatch(Future::isDone);
    }

    /** Waits for the writes, and throws if a caller has seen any error. */
    void finish() throws ExecutionException, InterruptedException {
        for (Future<?> write : running) {
            write.get();
        }
        running.clear();
    }

    /** Returns the revision that the caller has got for each value. */
    Map<String, Long> revisions() {
        return revisions;
    }

    /** Returns the number of lost results for Java and for Python. */
    List<Integer> dropped() {
        return Stream.of(ofJava, ofPython)
                .map(relays -> relays.stream().mapToInt(LossyRelay::dropped).sum())
                .toList();
    }

    @Override
    public void close() throws IOException {
        python.destroyForcibly();
        threads.shutdownNow();
        kv.close();
        for (LossyRelay relay :
                Stream.concat(ofJava.stream(), ofPython.stream()).toList()) {
            relay.close();
        }
    }
}
