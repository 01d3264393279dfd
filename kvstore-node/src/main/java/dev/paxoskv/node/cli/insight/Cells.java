package dev.paxoskv.node.cli.insight;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.client.OneLine;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Formats the fields of answers for tables. Names come from clients, so their control characters are escaped. */
final class Cells {
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

    private Cells() {}

    static String text(JsonNode row, String name) {
        return row.has(name) || row.has(name + "_base64") ? OneLine.of(row, name) : "-";
    }

    /** A key, or a prefix with a star. */
    static String place(JsonNode row) {
        return row.has("prefix") || row.has("prefix_base64") ? OneLine.of(row, "prefix") + "*" : text(row, "key");
    }

    static String client(JsonNode row) {
        return (row.has("user") ? text(row, "user") + "@" : "") + text(row, "address");
    }

    /** A class, a user or a connection. */
    static String flow(JsonNode row) {
        if (row.has("class_name")) {
            return "class " + text(row, "class_name");
        }
        return row.has("user") ? "user " + text(row, "user") : text(row, "address");
    }

    static String number(JsonNode value) {
        double number = value.asDouble();
        return String.format(
                Locale.ROOT, number == 0 || number >= 100 ? "%.0f" : number >= 1 ? "%.1f" : "%.2f", number);
    }

    static String bytes(JsonNode value) {
        double size = value.asDouble();
        int unit = 0;
        for (; size >= 1024 && unit < UNITS.size() - 1; unit++) {
            size /= 1024;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", size, UNITS.get(unit));
    }

    static long millis(JsonNode row) {
        return Instant.parse(row.path("time").asText()).toEpochMilli();
    }
}
