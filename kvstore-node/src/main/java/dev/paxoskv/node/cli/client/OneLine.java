package dev.paxoskv.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.StringJoiner;

/**
 * Prints keys and values on one line: escapes control characters and backslashes, and encodes bytes that are not UTF-8 in
 * base64.
 */
public final class OneLine {
    private OneLine() {}

    /** Returns the bytes that {@code item} has under {@code name}, or in base64 under {@code name_base64}. */
    public static String of(JsonNode item, String name) {
        return item.has(name)
                ? escaped(item.path(name).asText())
                : "\\base64:" + item.path(name + "_base64").asText();
    }

    /** The same for arrays: each element in quotes, or a dash if there is none. */
    public static String ofAll(JsonNode item, String name) {
        StringJoiner all = new StringJoiner("' '", "'", "'").setEmptyValue("-");
        item.path(name).forEach(text -> all.add(escaped(text.asText())));
        item.path(name + "_base64").forEach(encoded -> all.add("\\base64:" + encoded.asText()));
        return all.toString();
    }

    /** Returns the revision of the last write, the version and the lease of a key, each after a tab. */
    public static String revisions(JsonNode item) {
        return "\t" + item.path("mod_revision").asText("-") + "\t"
                + item.path("version").asText("-") + "\t"
                + item.path("lease").asText("-");
    }

    private static String escaped(String text) {
        if (text.chars().noneMatch(c -> Character.isISOControl(c) || c == '\\')) {
            return text;
        }
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '\\' -> escaped.append("\\\\");
                case '\n' -> escaped.append("\\n");
                case '\t' -> escaped.append("\\t");
                default -> escaped.append(Character.isISOControl(c) ? "\\u%04x".formatted((int) c) : String.valueOf(c));
            }
        }
        return escaped.toString();
    }
}
