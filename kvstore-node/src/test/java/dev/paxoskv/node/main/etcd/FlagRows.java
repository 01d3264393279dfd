package dev.paxoskv.node.main.etcd;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Shows the table of etcd's flags to the generator of its reference. */
public final class FlagRows {
    /**
     * Flags with the same effect.
     *
     * @param group {@code security}, {@code translated}, {@code ignored} or {@code rejected}
     */
    public record Row(String group, List<String> options, String effect) {}

    private FlagRows() {}

    public static List<Row> all() {
        return Stream.concat(FlagTable.GENERAL.stream(), FlagTable.SECURITY.stream())
                .map(row -> new Row(group(row.flags().getFirst()), row.options(), row.text()))
                .toList();
    }

    private static String group(Flag flag) {
        if (FlagTable.isForSecurity(flag)) {
            return "security";
        }
        return switch (flag.treatment()) {
            case COPIED, MAPPED -> "translated";
            case IGNORED, REJECTED -> flag.treatment().name().toLowerCase(Locale.ROOT);
        };
    }
}
