package dev.paxoskv.node.api.decisions;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * An entry of {@code decisions.txt}: one request in the words of each protocol.
 *
 * @param decisions one for each {@link Caller#column()}
 */
record Row(String name, Etcd etcd, Rest rest, List<String> decisions) {
    private static final Pattern BYTES = Pattern.compile("<([^>]*)>");

    /** A request of etcd's API, with its method such as {@code KV/Put}, and its path in the JSON gateway. */
    record Etcd(String method, String path, String json) {}

    /** A request of the REST API. */
    record Rest(String method, String target, String body) {}

    static List<Row> all() throws IOException {
        try (InputStream table = Objects.requireNonNull(Row.class.getResourceAsStream("/decisions.txt"))) {
            return new String(table.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .gather(Gatherers.windowFixed(4))
                    .map(Row::parse)
                    .toList();
        }
    }

    private static Row parse(List<String> lines) {
        String[] etcd = words("etcd", lines.get(1));
        String[] rest = words("rest", lines.get(2));
        String json = BYTES.matcher(etcd[2])
                .replaceAll(text ->
                        '"' + Base64.getEncoder().encodeToString(text.group(1).getBytes(UTF_8)) + '"');
        return new Row(
                lines.getFirst(),
                new Etcd(etcd[0], etcd[1], json),
                new Rest(rest[0], rest[1], rest.length > 2 ? rest[2] : ""),
                Stream.of(words("gets", lines.get(3))).map(Row::code).toList());
    }

    private static String[] words(String label, String line) {
        if (!line.startsWith("  " + label + " ")) {
            throw new IllegalArgumentException("expected a line with " + label + ": " + line);
        }
        return line.substring(label.length() + 3).split(" ", -1);
    }

    private static String code(String word) {
        return switch (word) {
            case "login" -> "login_required";
            case "denied" -> "permission_denied";
            default -> word;
        };
    }
}
