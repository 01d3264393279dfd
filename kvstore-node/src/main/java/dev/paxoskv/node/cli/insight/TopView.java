package dev.paxoskv.node.cli.insight;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.console.TextTable;
import dev.paxoskv.node.input.Times;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The lines of {@code paxoskv top}.
 *
 * @param report the answers of the routes, as {@code status}, {@code usage} and {@code sizes}
 * @param order the rate by which the load is sorted
 */
record TopView(JsonNode report, TopCommand.Order order, int limit) {

    /** Shortens all tables until they fit, and says so. */
    List<String> fitting(int height) {
        List<String> lines = lines();
        if (lines.size() <= height) {
            return lines;
        }
        for (int rows = limit; rows >= 1 && lines.size() >= height; rows--) {
            lines = new TopView(report, order, rows)
                    .lines().stream().filter(line -> !line.isEmpty()).toList();
        }
        return Stream.concat(
                        lines.stream().limit(Math.max(0, height - 1)),
                        Stream.of("Shortened to fit the terminal. --once prints all rows."))
                .toList();
    }

    List<String> lines() {
        JsonNode status = report.path("status");
        JsonNode usage = report.path("usage");
        List<String> lines =
                new ArrayList<>(List.of(DiagnoseCommand.summary(status), totals(usage, report.path("sizes"))));
        DiagnoseCommand.space(status).ifPresent(lines::add);
        status.path("alarms").forEach(alarm -> lines.add(DiagnoseCommand.problem(alarm)));
        section(
                lines,
                usage.path("flows").valueStream(),
                new TextTable("WAITING", "DELAYED", "MEAN-MILLIS", "REJECTED", "WORK", "WHO WAITS"),
                row -> List.of(
                        row.path("waiting").asText(),
                        row.path("delayed").asText(),
                        Cells.number(row.path("mean_wait_millis")),
                        row.path("rejected").asText(),
                        Cells.text(row, "work"),
                        Cells.flow(row)));
        load(lines, usage.path("prefixes"), "PREFIX", Cells::place);
        section(
                lines,
                report.at("/sizes/prefixes").valueStream(),
                new TextTable("SIZE", "KEYS", "LARGEST"),
                row -> List.of(size(row), row.path("keys").asText(), Cells.place(row)));
        load(lines, usage.path("keys"), "HOT KEY", Cells::place);
        load(lines, usage.path("clients"), "CLIENT", row -> Cells.client(row) + " (" + Cells.text(row, "api") + ")");
        section(
                lines,
                usage.path("slow_requests").valueStream(),
                new TextTable("MILLIS", "TIME", "MEMBER", "CLIENT", "SLOW REQUEST"),
                row -> List.of(
                        Cells.number(row.path("millis")),
                        row.has("time") ? Times.local(Cells.millis(row)) : "-",
                        Cells.text(row, "member"),
                        Cells.client(row),
                        Cells.text(row, "operation") + " " + Cells.place(row)));
        section(
                lines,
                usage.path("watchers").valueStream(),
                new TextTable("WATCHERS", "CLIENT", "WATCHED"),
                row -> List.of(row.path("count").asText(), Cells.client(row), Cells.place(row)));
        section(
                lines,
                report.at("/sizes/quotas").valueStream(),
                new TextTable("SIZE", "KEYS", "QUOTA"),
                row -> List.of(
                        share(row, "bytes", Cells::bytes), share(row, "keys", JsonNode::asText), Cells.place(row)));
        return lines;
    }

    private static String totals(JsonNode usage, JsonNode sizes) {
        List<String> missing = usage.path("missing_members")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        return "%s keys, %s. Last minute: %s writes/s, %s reads/s%s%s"
                .formatted(
                        sizes.path("keys").asText("?"),
                        sizes.has("bytes") ? size(sizes) : "size unknown",
                        Cells.number(usage.at("/total/writes")),
                        Cells.number(usage.at("/total/reads")),
                        usage.path("sampled").asBoolean() ? " (sampled)" : "",
                        missing.isEmpty() ? "" : ", without " + String.join(", ", missing));
    }

    private static String size(JsonNode row) {
        return (row.path("estimated").asBoolean() ? "~" : "") + Cells.bytes(row.path("bytes"));
    }

    private static String share(JsonNode quota, String name, Function<JsonNode, String> format) {
        JsonNode most = quota.path("max_" + name);
        return format.apply(quota.path(name)) + (most.asLong() == 0 ? "" : " of " + format.apply(most));
    }

    private void load(List<String> lines, JsonNode rows, String title, Function<JsonNode, String> name) {
        section(
                lines,
                rows.valueStream()
                        .sorted(Comparator.comparingDouble(order::of)
                                .thenComparingDouble(TopCommand.Order.BYTES::of)
                                .reversed()),
                new TextTable("WRITES/S", "WRITTEN/S", "READS/S", "READ/S", title),
                row -> List.of(
                        Cells.number(row.path("writes")),
                        Cells.bytes(row.path("written_bytes")),
                        Cells.number(row.path("reads")),
                        row.has("read_bytes") ? Cells.bytes(row.path("read_bytes")) : "-",
                        name.apply(row)));
    }

    private void section(
            List<String> lines, Stream<JsonNode> rows, TextTable table, Function<JsonNode, List<String>> cells) {
        List<JsonNode> shown = rows.limit(limit).toList();
        if (!shown.isEmpty()) {
            shown.forEach(row -> table.add(cells.apply(row).toArray(String[]::new)));
            lines.add("");
            table.toString().lines().forEach(lines::add);
        }
    }
}
