package dev.paxoskv.node.cli.insight;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.Rates;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.internal.wire.UsageWire;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TerminalStream;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.platform.input.Visible;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv top}: shows the usage of a cluster, on a terminal again and again. */
@Command(name = "top", description = "Show which keys and clients cause load and use space.", footer = """
                The command shows the usage of the whole cluster: load and size by prefix, hot keys, clients, who \
                waits or is rejected, slow requests, watchers and quotas. A '*' marks a prefix. Rates are the \
                averages of the last minute, over all members. On a terminal, the command updates the view until \
                Ctrl-C.

                Examples:
                  paxoskv top
                  paxoskv top --prefix app/ --sort reads --once
                """)
public final class TopCommand extends ClientCommand {
    private static final int MAX_LIMIT = 100;
    private static final Duration LEAST_INTERVAL = Duration.ofMillis(500);

    private static final String CSI = "\u001b[";

    enum Order {
        WRITES,
        READS,
        BYTES;

        double of(Rates rates) {
            return switch (this) {
                case WRITES -> rates.writes();
                case READS -> rates.reads();
                case BYTES -> rates.readBytes() + rates.writtenBytes();
            };
        }
    }

    private @Nullable Received<UsageWire.Sizes> sizes;
    private long sizesDue = System.nanoTime();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Show only the keys that start with this text.")
    private @Nullable String prefix;

    @Option(
            names = "--delimiter",
            paramLabel = "TEXT",
            description = "Group keys into prefixes that end with this text (default: /).")
    private @Nullable String delimiter;

    @Option(
            names = "--sort",
            paramLabel = "RATE",
            description = "Sort by 'writes', 'reads', or the 'bytes' of both (default: writes).")
    private Order order = Order.WRITES;

    @Option(names = "--limit", paramLabel = "N", description = "The number of rows in each table (default: 5).")
    private int limit = 5;

    @Option(
            names = "--interval",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "The time between updates (default: 2s).")
    private Duration interval = Duration.ofSeconds(2);

    @Option(names = "--once", description = "Print once, also on a terminal.")
    private boolean once;

    @Mixin
    private Output output = new Output();

    public TopCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new CommandFailure(ExitCode.USAGE, "--limit must be from 1 to " + MAX_LIMIT + ", got " + limit);
        }
        if (interval.compareTo(LEAST_INTERVAL) < 0) {
            throw new CommandFailure(ExitCode.USAGE, "--interval must be at least 500ms");
        }
        try (RestClient client = endpoints.connect()) {
            Received<TopView> report = read(client);
            if (once || !output.isText() || !isTerminal()) {
                output.print(console, report.value().lines(), report::json);
            } else {
                follow(client, lines(report));
            }
        }
        return ExitCode.OK;
    }

    @SuppressWarnings("SystemConsoleNull") // it is null without a terminal since Java 25
    private static boolean isTerminal() {
        java.io.Console terminal = System.console();
        return terminal != null && terminal.isTerminal() && !"dumb".equals(System.getenv("TERM"));
    }

    /** Continues during an outage, because the cluster may come back. */
    private void follow(RestClient client, List<String> first) throws InterruptedException {
        PrintStream terminal = TerminalStream.unescaped(console.out());
        terminal.print(CSI + "2J" + screen(first));
        while (!console.out().checkError()) {
            Thread.sleep(interval);
            try {
                terminal.print(screen(lines(read(client))));
            } catch (CommandFailure | PaxosKvException failure) {
                terminal.print(
                        screen((failure.getMessage() + "\nretrying").lines().toList()));
            }
        }
    }

    /** Puts each line at its row, without wrapping. So the terminal cuts off what does not fit, and never scrolls. */
    static String screen(List<String> lines) {
        StringBuilder screen = new StringBuilder(CSI + "?7l");
        for (int row = 0; row < lines.size(); row++) {
            screen.append(CSI)
                    .append(row + 1)
                    .append(";1H")
                    .append(CSI)
                    .append("2K")
                    .append(Visible.line(lines.get(row)));
        }
        return screen + CSI + (lines.size() + 1) + ";1H" + CSI + "J" + CSI + "?7h";
    }

    private List<String> lines(Received<TopView> report) throws InterruptedException {
        return report.value().fitting(height() - 1);
    }

    /** The rows of the terminal, which Java does not tell. */
    private static int height() throws InterruptedException {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(new File("/dev/tty"))
                    .start();
            try {
                String size =
                        stty.waitFor(1, TimeUnit.SECONDS) ? stty.inputReader().readLine() : null;
                return size != null && size.matches("[1-9]\\d{0,4} \\d+")
                        ? Integer.parseInt(size.substring(0, size.indexOf(' ')))
                        : Integer.MAX_VALUE;
            } finally {
                stty.destroy();
            }
        } catch (IOException noStty) {
            return Integer.MAX_VALUE;
        }
    }

    private Received<TopView> read(RestClient client) {
        Received<StatusReport> status = Received.of(client.send(ClusterCalls.STATUS), StatusReport.class);
        Received<UsageWire.Load> usage = Received.of(client.send(query(ClusterCalls.LOAD)), UsageWire.Load.class);
        long start = System.nanoTime();
        if (sizes == null || start - sizesDue >= 0) {
            sizes = Received.of(client.send(query(ClusterCalls.SIZES)), UsageWire.Sizes.class);
            sizesDue = System.nanoTime() + pauseAfterSizes(System.nanoTime() - start);
        }
        ObjectNode report = OutputJson.object();
        report.set("status", status.json());
        report.set("usage", usage.json());
        report.set("sizes", sizes.json());
        return new Received<>(new TopView(status.value(), usage.value(), sizes.value(), order, limit), report);
    }

    private Call query(Call call) {
        return KeyCalls.below(call, prefix, delimiter).with("limit", limit);
    }

    /** A node visits each key for the sizes, and should spend at most 2 % of a core on that. */
    static long pauseAfterSizes(long tookNanos) {
        return Math.clamp(50 * tookNanos, TimeUnit.SECONDS.toNanos(10), TimeUnit.MINUTES.toNanos(5));
    }
}
