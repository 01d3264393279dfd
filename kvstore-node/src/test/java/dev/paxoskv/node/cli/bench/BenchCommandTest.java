package dev.paxoskv.node.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.server.api.etcd.LocalEtcd;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs short benchmarks against servers in this process. Checks what they count, but not their speed. */
@Tag("ci")
class BenchCommandTest {
    private static final int KEYS = 50;

    private static CommandLineRun bench(String... arguments) {
        List<String> all = new ArrayList<>(
                List.of("bench", "--warmup", "0", "--seconds", "600", "--operations", "20", "--timeout", "300"));
        all.addAll(List.of("--clients", "4", "--keys", Integer.toString(KEYS)));
        all.addAll(List.of(arguments));
        return CommandLineRun.of(all.toArray(String[]::new));
    }

    private static JsonNode json(CommandLineRun run) throws Exception {
        return new ObjectMapper().readTree(run.output());
    }

    @Test
    void putsReachEtcdAndAreCounted() throws Exception {
        try (FakeEtcd etcd = new FakeEtcd()) {
            CommandLineRun run = bench("--endpoints", etcd.endpoint(), "--value-size", "100", "-o", "json");

            assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
            long counted = json(run).path("operations").asLong();
            assertThat(counted).isPositive().isLessThanOrEqualTo(etcd.puts.sum());
            assertThat(etcd.data.size()).isPositive().isLessThanOrEqualTo(KEYS);
            assertThat(etcd.data.values()).allMatch(value -> value.size() == 100);
            assertThat(etcd.linearizableReads.sum()).isZero();
            assertThat(run.errors()).contains("measure     1.0 s");
        }
    }

    @Test
    void aReadingWorkloadWritesEveryKeyFirst() {
        try (FakeEtcd etcd = new FakeEtcd()) {
            CommandLineRun run = bench("--workload", "serializable-get", "--endpoints", etcd.endpoint());

            assertThat(run.exitCode()).as(run.errors() + run.text()).isEqualTo(ExitCode.OK);
            assertThat(etcd.data).hasSize(KEYS);
            assertThat(etcd.serializableReads.sum()).isPositive();
            assertThat(etcd.linearizableReads.sum()).isZero();
        }
    }

    @Test
    void compareAndSetWritesOnTheExpectedRevision() {
        try (FakeEtcd etcd = new FakeEtcd()) {
            CommandLineRun run = bench("--workload", "compare-and-set", "--endpoints", etcd.endpoint());

            assertThat(run.exitCode()).as(run.errors() + run.text()).isEqualTo(ExitCode.OK);
            assertThat(etcd.comparisonsThatHeld.sum()).isPositive();
        }
    }

    @Test
    void rangesReturnAllTheirKeys() throws Exception {
        try (FakeEtcd etcd = new FakeEtcd()) {
            for (String workload : List.of("range", "page")) {
                CommandLineRun run = bench("--workload", workload, "--endpoints", etcd.endpoint(), "-o", "json");

                assertThat(run.exitCode()).as(run.errors() + run.text()).isEqualTo(ExitCode.OK);
                assertThat(json(run).path("operations").asLong()).isPositive();
                assertThat(etcd.readsAtRevisions.sum() > 0).as(workload).isEqualTo(workload.equals("page"));
            }
        }
    }

    @Test
    void watchersAndLeasesAreMeasured() throws Exception {
        try (LocalEtcd etcd = new LocalEtcd(0)) {
            for (String workload : List.of("watch", "lease", "lease-grant")) {
                String endpoint = "localhost:" + etcd.port;
                CommandLineRun run =
                        bench("--workload", workload, "--watchers", "150", "--endpoints", endpoint, "-o", "json");

                assertThat(run.exitCode()).as(run.errors() + run.text()).isEqualTo(ExitCode.OK);
                assertThat(json(run).path("operations").asLong()).isPositive();
                assertThat(json(run).has("messages_per_event")).isEqualTo(workload.equals("watch"));
            }
        }
    }

    @Test
    void aStreamNeedsAWatcher() {
        CommandLineRun run = bench("--workload", "watch", "--watchers-per-stream", "0");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("--watchers-per-stream must be from 1 to");
    }

    @Test
    void transactionsAndRangesRequireGrpc() {
        for (String workload : List.of("compare-and-set", "range", "page")) {
            CommandLineRun run = bench("--workload", workload, "--target", "rest");

            assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(run.errors()).contains("--workload " + workload + " requires --target etcd");
        }
    }

    @Test
    void aMissingKeyIsAnError() throws Exception {
        try (FakeEtcd etcd = new FakeEtcd()) {
            CommandLineRun run =
                    bench("--workload", "get", "--skip-load", "--endpoints", etcd.endpoint(), "-o", "json");

            assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
            assertThat(json(run).path("errors_by_kind").path("key is missing").asLong())
                    .isPositive();
            assertThat(json(run).path("operations").asLong()).isZero();
        }
    }

    @Test
    void rejectionsAreCountedByTheirReason() throws Exception {
        try (FakeEtcd etcd = new FakeEtcd()) {
            etcd.rejecting = true;
            CommandLineRun run = bench("--endpoints", etcd.endpoint(), "-o", "json");

            assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
            assertThat(json(run).path("errors_by_kind").fieldNames())
                    .toIterable()
                    .containsExactly("UNAVAILABLE: etcdserver: no leader");
        }
    }

    @Test
    void keysThatCannotBeWrittenEndTheRun() {
        try (FakeEtcd etcd = new FakeEtcd()) {
            etcd.rejecting = true;
            CommandLineRun run = bench("--workload", "get", "--endpoints", etcd.endpoint());

            assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
            assertThat(run.errors()).contains("keys could be written", "no leader");
            assertThat(etcd.linearizableReads.sum()).isZero();
        }
    }

    @Test
    void anOpenLoopKeepsItsRate() throws Exception {
        try (FakeEtcd etcd = new FakeEtcd()) {
            long start = System.nanoTime();
            CommandLineRun run = bench("--rate", "50", "--endpoints", etcd.endpoint(), "-o", "json");
            double seconds = (System.nanoTime() - start) / 1e9;

            assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
            // The first request is due at once, and the schedule restarts after the empty warm-up.
            assertThat((double) etcd.puts.sum()).isPositive().isLessThanOrEqualTo(50 * seconds + 2);
        }
    }

    @Test
    void reportsUnreachableServer() {
        String address;
        try (FakeNode gone = new FakeNode()) {
            address = gone.url();
        }
        CommandLineRun run = bench("--target", "rest", "--endpoints", address);

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.text()).contains("x cannot connect");
    }
}
