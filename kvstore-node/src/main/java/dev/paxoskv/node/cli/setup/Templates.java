package dev.paxoskv.node.cli.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files of {@code deploy/systemd} and the alerts, which the build puts into the program. */
final class Templates {
    private Templates() {}

    static String read(String name) {
        try (InputStream in = Objects.requireNonNull(Templates.class.getResourceAsStream("/setup/" + name), name)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Returns a sample of settings with these variables set, each in the line that the sample has for it.
     *
     * @param values an empty value turns the line into a comment
     */
    static String settings(String name, Map<String, String> values) {
        String text = read(name);
        for (Map.Entry<String, String> entry : values.entrySet()) {
            Matcher line = Pattern.compile("(?m)^#?(" + entry.getKey() + "=.*)").matcher(text);
            if (!line.find()) {
                throw new IllegalStateException(name + " has no line for " + entry.getKey());
            }
            String changed = entry.getValue().isEmpty() ? "#" + line.group(1) : entry.getKey() + "=" + entry.getValue();
            text = line.replaceFirst(Matcher.quoteReplacement(changed));
        }
        return text;
    }
}
