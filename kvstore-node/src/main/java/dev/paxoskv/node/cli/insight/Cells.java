package dev.paxoskv.node.cli.insight;

import dev.paxoskv.client.internal.wire.UsageWire;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.cli.client.OneLine;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats the fields of answers for tables. Names come from clients, so their control characters are escaped. */
final class Cells {
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

    private Cells() {}

    static String text(@Nullable String text) {
        return text == null ? "-" : OneLine.of(text);
    }

    static String text(@Nullable Bytes bytes) {
        return bytes == null ? "-" : OneLine.of(bytes);
    }

    /** A key, or a prefix with a star. */
    static String place(UsageWire.KeyOrPrefix place) {
        return place.prefix() == null ? text(place.key()) : prefix(place.prefix());
    }

    static String prefix(Bytes prefix) {
        return text(prefix) + "*";
    }

    static String client(UsageWire.Who who) {
        return (who.user() == null ? "" : text(who.user()) + "@") + text(who.address());
    }

    /** A class, a user or a connection. */
    static String flow(UsageWire.Flow flow) {
        if (flow.className() != null) {
            return "class " + text(flow.className());
        }
        return flow.user() == null ? text(flow.address()) : "user " + text(flow.user());
    }

    static String number(double number) {
        return String.format(
                Locale.ROOT, number == 0 || number >= 100 ? "%.0f" : number >= 1 ? "%.1f" : "%.2f", number);
    }

    static String bytes(long count) {
        return bytes((double) count);
    }

    static String bytes(double count) {
        double size = count;
        int unit = 0;
        for (; size >= 1024 && unit < UNITS.size() - 1; unit++) {
            size /= 1024;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", size, UNITS.get(unit));
    }
}
