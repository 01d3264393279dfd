package dev.paxoskv.node.cli.bench;

import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.node.cli.client.DefaultScheme;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.Settings;
import dev.paxoskv.node.cli.common.TlsClientOptions;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.tools.bench.BenchPlan;
import dev.paxoskv.node.tools.bench.BenchResult;
import dev.paxoskv.node.tools.bench.BenchRun;
import dev.paxoskv.node.tools.bench.ServerProcesses;
import dev.paxoskv.node.tools.bench.TargetKind;
import dev.paxoskv.node.tools.bench.Workload;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv bench}: generates load on a cluster and prints throughput and latency. */
@Command(name = "bench", description = "Measure the throughput and latency of a PaxosKV or etcd cluster.", footer = """
                The workload says what each client does:

                - 'put' writes a key.
                - 'get' reads a key linearizably.
                - 'mix' sends 90 percent gets and 10 percent puts.
                - 'serializable-get' makes a stale read of a key.

                These workloads need '--target etcd':

                - 'compare-and-set' writes a key in a transaction with a condition.
                - 'range' reads a range of 100 keys.
                - 'page' reads the first 100 keys of a range that ends with the last key. One operation in 100 is a \
                put.
                - 'watch' writes a key, and waits until all watchers have the event.
                - 'lease' grants a lease, writes a key, sends 8 keepalives, and revokes the lease.
                - 'lease-grant' grants a lease with a key under 'leased/', and deletes neither.

                For results that you want to compare, omit --operations, and warm up for at least 20 seconds, \
                because a cold server is slower. Progress goes to standard error, and the result to standard output. \
                With -o raw, the result is only the operations per second. The command exits with 1 if any operation \
                failed.

                Examples:
                  paxoskv bench --clients 4 --warmup 0 --operations 100   # a quick trial
                  paxoskv bench --workload mix --clients 256 --server-pids 4711,4712,4713
                  paxoskv bench --target etcd --endpoints localhost:2379 --workload get
                """)
public final class BenchCommand implements Callable<Integer> {
    private static final int MAX_CLIENTS = 20_000;
    private static final int MAX_SECONDS = 86_400;
    private static final int MAX_VALUE = 1 << 20;
    private static final int MAX_KEYS = 100_000_000;
    private static final int MAX_RATE = 10_000_000;
    private static final int MAX_CONNECTIONS = 1_000;
    private static final int MAX_THREADS = 256;
    private static final int MAX_WATCHERS = 100_000;

    private final Console console;

    @Option(
            names = "--target",
            paramLabel = "KIND",
            defaultValue = "etcd",
            description = "The API: 'etcd' for etcd's gRPC API, 'rest' for PaxosKV's REST API, or 'etcd-json' for"
                    + " etcd's JSON gateway (default: ${DEFAULT-VALUE}).")
    private String target = "";

    @Option(
            names = "--endpoints",
            paramLabel = "HOST:PORT[,HOST:PORT...]",
            description =
                    "The servers; clients are spread over them. Use https://HOST:PORT for TLS. Default: localhost:5000 for etcd,"
                            + " localhost:4000 for rest, localhost:2379 for etcd-json.")
    private List<String> endpoints = List.of();

    @Mixin
    private TlsClientOptions tls = new TlsClientOptions();

    @Option(
            names = "--workload",
            paramLabel = "KIND",
            defaultValue = "put",
            description = "What each client does; see the list of workloads (default: ${DEFAULT-VALUE}).")
    private String workload = "";

    @Option(
            names = "--clients",
            defaultValue = "64",
            paramLabel = "N",
            description = "The number of clients, up to 20,000. Each has one request in flight (default:"
                    + " ${DEFAULT-VALUE}).")
    private int clients;

    @Option(
            names = "--seconds",
            defaultValue = "20s",
            paramLabel = "DURATION",
            converter = Quantities.Seconds.class,
            description = "Measured time (default: ${DEFAULT-VALUE}).")
    private long seconds;

    @Option(
            names = "--operations",
            defaultValue = "0",
            paramLabel = "N",
            description = "End the measurement after this many operations, if that is before --seconds;"
                    + " 0: no limit (default: ${DEFAULT-VALUE}).")
    private int operations;

    @Option(
            names = "--warmup",
            defaultValue = "20s",
            paramLabel = "DURATION",
            converter = Quantities.Seconds.class,
            description = "The time under load before the measurement starts (default: ${DEFAULT-VALUE}).")
    private long warmUp;

    @Option(
            names = "--value-size",
            defaultValue = "256",
            paramLabel = "SIZE",
            converter = Quantities.Bytes.class,
            description = "Size of a value (default: ${DEFAULT-VALUE}).")
    private long valueSize;

    @Option(
            names = "--keys",
            defaultValue = "100000",
            paramLabel = "N",
            description = "Number of keys, used at random (default: ${DEFAULT-VALUE}).")
    private int keys;

    @Option(
            names = "--rate",
            defaultValue = "0",
            paramLabel = "N",
            description =
                    "Open loop: start this many operations per second, however fast the servers are; latency counts"
                            + " from the scheduled start. 0: closed loop (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(
            names = "--connections",
            defaultValue = "1",
            paramLabel = "N",
            description = "gRPC connections to each endpoint (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(
            names = "--io-threads",
            defaultValue = "1",
            paramLabel = "N",
            description = "I/O threads of this client (default: ${DEFAULT-VALUE}).")
    private int ioThreads;

    @Option(
            names = "--timeout",
            defaultValue = "10s",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "Count an operation as failed after this time (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    @Option(
            names = "--seed",
            defaultValue = "1",
            paramLabel = "N",
            description = "Seed for keys and values (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--watchers",
            defaultValue = "100",
            paramLabel = "N",
            description = "The number of watchers in the workload 'watch' (default: ${DEFAULT-VALUE}).")
    private int watchers;

    @Option(
            names = "--watchers-per-stream",
            defaultValue = "100",
            paramLabel = "N",
            description = "The number of watchers that share a gRPC stream. The result shows the number of messages"
                    + " per event (default: ${DEFAULT-VALUE}).")
    private int watchersPerStream;

    @Option(
            names = "--lease-ttl",
            defaultValue = "1h",
            paramLabel = "DURATION",
            converter = Quantities.Seconds.class,
            description = "Time to live of the leases (default: ${DEFAULT-VALUE}).")
    private long leaseTtl;

    @Option(names = "--skip-load", description = "Do not write the keys before a workload that reads them.")
    private boolean skipLoad;

    @Option(
            names = "--server-pids",
            split = ",",
            paramLabel = "PID",
            description = "Process ids of servers on this machine: report their CPU time and memory (Linux).")
    private List<Long> serverPids = List.of();

    @Mixin
    private Output output = new Output();

    public BenchCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        BenchPlan plan = plan();
        ServerProcesses servers = new ServerProcesses(Path.of("/proc"), serverPids);
        if (!serverPids.isEmpty() && !servers.isMeasurable()) {
            console.err().println("ignored --server-pids: this system has no /proc");
        }
        BenchResult result;
        try {
            result = new BenchRun(plan, servers, console.err()).run();
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "cannot measure the servers: " + e.getMessage()
                            + "; check that the processes in --server-pids are running");
        }
        BenchReport report = new BenchReport(result);
        output.print(console, report.text().stripTrailing(), report.throughput(), report::json);
        return result.errorCount() == 0 && result.operations() > 0 ? ExitCode.OK : ExitCode.ERROR;
    }

    private BenchPlan plan() {
        TargetKind kind = choice(TargetKind.class, "--target", target);
        Workload work = choice(Workload.class, "--workload", workload);
        if (work.needsGrpc() && kind != TargetKind.ETCD) {
            throw new CommandFailure(ExitCode.USAGE, "--workload " + workload + " requires --target etcd");
        }
        List<URI> addresses = addresses(kind);
        return new BenchPlan(
                kind,
                addresses.stream().map(BenchCommand::endpoint).toList(),
                clientTls(addresses),
                work,
                within("--clients", clients, 1, MAX_CLIENTS),
                Duration.ofSeconds(within("--warmup", warmUp, 0, MAX_SECONDS)),
                Duration.ofSeconds(within("--seconds", seconds, 1, MAX_SECONDS)),
                operations == 0 ? Long.MAX_VALUE : within("--operations", operations, 1, Integer.MAX_VALUE),
                within("--value-size", valueSize, 0, MAX_VALUE),
                within("--keys", keys, 1, MAX_KEYS),
                within("--rate", rate, 0, MAX_RATE),
                within("--connections", connections, 1, MAX_CONNECTIONS),
                within("--io-threads", ioThreads, 1, MAX_THREADS),
                Duration.ofMillis(within("--timeout in ms", timeout.toMillis(), 1, MAX_SECONDS * 1000)),
                seed,
                work.needsKeys() && !skipLoad,
                within("--watchers", watchers, 1, MAX_WATCHERS),
                within("--watchers-per-stream", watchersPerStream, 1, MAX_WATCHERS),
                within("--lease-ttl", leaseTtl, 1, MAX_SECONDS));
    }

    private @Nullable ClientTls clientTls(List<URI> addresses) {
        long secure = addresses.stream().filter(Endpoints::isSecure).count();
        if (secure > 0 && secure < addresses.size()) {
            throw new CommandFailure(ExitCode.USAGE, "use https:// for all --endpoints or for none");
        }
        return secure == 0 ? null : tls.read(Settings.read(null, console));
    }

    private List<URI> addresses(TargetKind kind) {
        String given = endpoints.isEmpty() ? kind.defaultEndpoint() : String.join(",", endpoints);
        Settings settings = Settings.read(null, console);
        return DefaultScheme.apply(given, tls.isExplicit(settings), settings);
    }

    private static BenchPlan.Endpoint endpoint(URI address) {
        if (!Endpoints.hasPort(address) || !address.getRawPath().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "'" + address + "' is not an endpoint; expected host:port, such as localhost:5000");
        }
        return new BenchPlan.Endpoint(Endpoints.host(address), Endpoints.port(address));
    }

    private static <E extends Enum<E>> E choice(Class<E> type, String option, String text) {
        try {
            return Enum.valueOf(type, text.toUpperCase(Locale.ROOT).replace('-', '_'));
        } catch (IllegalArgumentException e) {
            String known = java.util.Arrays.toString(type.getEnumConstants())
                    .toLowerCase(Locale.ROOT)
                    .replace('_', '-');
            throw new CommandFailure(ExitCode.USAGE, option + " must be one of " + known + ", got '" + text + "'");
        }
    }

    private static int within(String option, long value, int least, int most) {
        if (value < least || value > most) {
            throw new CommandFailure(
                    ExitCode.USAGE, option + " must be from " + least + " to " + most + ", got " + value);
        }
        return (int) value;
    }
}
