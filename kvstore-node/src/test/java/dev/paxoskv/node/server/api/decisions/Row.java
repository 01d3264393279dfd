package dev.paxoskv.node.server.api.decisions;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of {@code decisions.txt}: one request in the words of each protocol.
 *
 * @param shown a text that a successful answer has unless it is hidden from the caller; may be empty
 * @param left the part of {@link Scene#state()} that a rejected request may leave behind; empty for none
 * @param decisions one for each {@link Caller#column()}
 */
record Row(String name, Etcd etcd, Rest rest, String shown, String left, List<String> decisions) {
    /** The method or path of a request that a protocol does not have. */
    static final String NONE = "-";

    private static final Pattern LINE = Pattern.compile(" {2}(etcd|rest|http|show|left|gets) (.+)");
    private static final Pattern BYTES = Pattern.compile("<([^>]*)>");

    /** A request of etcd's API, with its method such as {@code KV/Put}, and its path in the JSON gateway. */
    record Etcd(String method, String path, String json) {
        /** Whether the answer is a stream that only the client ends. */
        boolean isEndless() {
            return method.endsWith("/Watch") || method.equals("Election/Observe");
        }
    }

    /** A request to the HTTP port, with its whole path. */
    record Rest(String method, String target, String body) {}

    static List<Row> all() throws IOException {
        try (InputStream table = Objects.requireNonNull(Row.class.getResourceAsStream("/decisions.txt"))) {
            String entries = new String(table.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .collect(Collectors.joining("\n"));
            return Stream.of(entries.split("\n(?! )", -1))
                    .map(entry -> entry.lines().toList())
                    .map(Row::parse)
                    .toList();
        }
    }

    private static Row parse(List<String> lines) {
        Map<String, String> fields = fields(lines);
        String[] etcd = fields.getOrDefault("etcd", "- - {}").split(" ", 3);
        String[] rest =
                fields.getOrDefault("rest", fields.getOrDefault("http", "- -")).split(" ", 3);
        String base = fields.containsKey("rest") ? "/api/v1" : "";
        String json = BYTES.matcher(etcd[2])
                .replaceAll(text ->
                        '"' + Base64.getEncoder().encodeToString(text.group(1).getBytes(UTF_8)) + '"');
        return new Row(
                lines.getFirst(),
                new Etcd(etcd[0], etcd[1], json),
                new Rest(rest[0], base + rest[1], rest.length > 2 ? rest[2] : ""),
                fields.getOrDefault("show", ""),
                fields.getOrDefault("left", ""),
                Stream.of(fields.getOrDefault("gets", "").split(" ", -1))
                        .map(Row::code)
                        .toList());
    }

    private static Map<String, String> fields(List<String> lines) {
        Map<String, String> fields = new HashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            Matcher field = LINE.matcher(line);
            if (!field.matches() || fields.put(field.group(1), field.group(2)) != null) {
                throw new IllegalArgumentException("unknown or repeated line in " + lines.getFirst() + ": " + line);
            }
        }
        return fields;
    }

    private static String code(String word) {
        return switch (word) {
            case "login" -> "login_required";
            case "denied" -> "permission_denied";
            default -> word;
        };
    }
}
