package dev.paxoskv.node.cli.insight;

import dev.paxoskv.client.internal.wire.Rates;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.internal.wire.UsageWire;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.platform.input.Times;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The lines of {@code paxoskv top}.
 *
 * @param order the rate by which the load is sorted
 */
record TopView(StatusReport status, UsageWire.Load usage, UsageWire.Sizes sizes, TopCommand.Order order, int limit) {
    /** Shortens all tables until they fit, and says so. */
    List<String> fitting(int height) {
        List<String> lines = lines();
        if (lines.size() <= height) {
            return lines;
        }
        for (int rows = limit; rows >= 1 && lines.size() >= height; rows--) {
            lines = new TopView(status, usage, sizes, order, rows)
                    .lines().stream().filter(line -> !line.isEmpty()).toList();
        }
        return Stream.concat(
                        lines.stream().limit(Math.max(0, height - 1)),
                        Stream.of("Shortened to fit the terminal. --once prints all rows."))
                .toList();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(DiagnoseCommand.summary(status), totals()));
        DiagnoseCommand.space(status).ifPresent(lines::add);
        status.alarms().forEach(alarm -> lines.add(DiagnoseCommand.problem(alarm)));
        section(
                lines,
                usage.flows().stream(),
                new TextTable("WAITING", "DELAYED", "MEAN-MILLIS", "REJECTED", "WORK", "WHO WAITS"),
                row -> List.of(
                        String.valueOf(row.waiting()),
                        String.valueOf(row.delayed()),
                        Cells.number(row.meanWaitMillis()),
                        String.valueOf(row.rejected()),
                        Cells.text(row.work()),
                        Cells.flow(row)));
        load(lines, usage.prefixes().stream().map(Source::ofKeys), "PREFIX");
        section(
                lines,
                sizes.prefixes().stream(),
                new TextTable("SIZE", "KEYS", "LARGEST"),
                row -> List.of(
                        size(row.bytes(), row.estimated()), String.valueOf(row.keys()), Cells.place(row.place())));
        load(lines, usage.keys().stream().map(Source::ofKeys), "HOT KEY");
        load(lines, usage.clients().stream().map(Source::ofClient), "CLIENT");
        section(
                lines,
                usage.slowRequests().stream(),
                new TextTable("MILLIS", "TIME", "MEMBER", "CLIENT", "SLOW REQUEST"),
                row -> List.of(
                        Cells.number(row.millis()),
                        Times.local(row.time().toEpochMilli()),
                        Cells.text(row.member()),
                        Cells.client(row.who()),
                        Cells.text(row.operation()) + " " + Cells.place(row.place())));
        section(
                lines,
                usage.watchers().stream(),
                new TextTable("WATCHERS", "CLIENT", "WATCHED"),
                row -> List.of(String.valueOf(row.count()), Cells.client(row.who()), Cells.place(row.place())));
        section(
                lines,
                sizes.quotas().stream(),
                new TextTable("SIZE", "KEYS", "QUOTA"),
                row -> List.of(
                        share(row.bytes(), row.maxBytes(), Cells::bytes),
                        share(row.keys(), row.maxKeys(), Long::toString),
                        Cells.prefix(row.prefix())));
        return lines;
    }

    private String totals() {
        List<String> missing = usage.missingMembers();
        return "%s keys, %s. Last minute: %s writes/s, %s reads/s%s%s"
                .formatted(
                        sizes.keys(),
                        size(sizes.bytes(), sizes.estimated()),
                        Cells.number(usage.total().writes()),
                        Cells.number(usage.total().reads()),
                        usage.sampled() ? " (sampled)" : "",
                        missing.isEmpty() ? "" : ", without " + String.join(", ", missing));
    }

    private static String size(long bytes, boolean estimated) {
        return (estimated ? "~" : "") + Cells.bytes(bytes);
    }

    private static String share(long used, long most, LongFunction<String> format) {
        return format.apply(used) + (most == 0 ? "" : " of " + format.apply(most));
    }

    /** The load of keys or of a client. */
    private record Source(String name, Rates rates) {
        static Source ofKeys(UsageWire.OfKeys row) {
            return new Source(Cells.place(row.place()), row.rates());
        }

        static Source ofClient(UsageWire.OfClient row) {
            return new Source(Cells.client(row.who()) + " (" + Cells.text(row.api()) + ")", row.rates());
        }
    }

    private void load(List<String> lines, Stream<Source> rows, String title) {
        Comparator<Rates> rising =
                Comparator.comparingDouble(order::of).thenComparingDouble(TopCommand.Order.BYTES::of);
        section(
                lines,
                rows.sorted(Comparator.comparing(Source::rates, rising.reversed())),
                new TextTable("WRITES/S", "WRITTEN/S", "READS/S", "READ/S", title),
                row -> List.of(
                        Cells.number(row.rates().writes()),
                        Cells.bytes(row.rates().writtenBytes()),
                        Cells.number(row.rates().reads()),
                        Cells.bytes(row.rates().readBytes()),
                        row.name()));
    }

    private <T> void section(List<String> lines, Stream<T> rows, TextTable table, Function<T, List<String>> cells) {
        List<T> shown = rows.limit(limit).toList();
        if (!shown.isEmpty()) {
            shown.forEach(row -> table.add(cells.apply(row).toArray(String[]::new)));
            lines.add("");
            table.toString().lines().forEach(lines::add);
        }
    }
}
