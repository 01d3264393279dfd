package dev.paxoskv.node.tools.desired;

import dev.paxoskv.node.platform.input.TextReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Pattern;

/** Reads Java properties. {@link Properties} decodes each entry, but would name no line, and hide a repeated name. */
final class PropertiesSource {
    private static final int LONGEST_ENTRY = 64 << 20;
    private static final Pattern CONFLICT = Pattern.compile("(<{7}|={7}|>{7}|\\|{7})( .*)?");
    private static final Pattern ONLY_A_NAME = Pattern.compile("[^=: \t\f\\\\]++[ \t\f]*+");

    private PropertiesSource() {}

    static void read(TextReader text, DesiredKeys keys) throws IOException {
        for (String first = text.readLine(LONGEST_ENTRY); first != null; first = text.readLine(LONGEST_ENTRY)) {
            long line = text.lineNumber();
            String start = first.stripLeading();
            if (start.isEmpty() || start.startsWith("#") || start.startsWith("!")) {
                continue;
            }
            if (CONFLICT.matcher(first).matches()) {
                throw keys.invalid(line, "this is a marker of a merge conflict; resolve the conflict");
            }
            if (ONLY_A_NAME.matcher(start).matches()) {
                throw keys.invalid(line, "expected name=value; for an empty value, add = after the name");
            }
            StringBuilder entry = new StringBuilder(first);
            for (String last = first; last != null && continues(last); ) {
                last = text.readLine(Math.max(0, LONGEST_ENTRY - entry.length()));
                entry.append('\n').append(Objects.requireNonNullElse(last, ""));
            }
            add(entry.toString(), line, keys);
        }
    }

    private static boolean continues(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private static void add(String entry, long line, DesiredKeys keys) throws IOException {
        Properties decoded = new Properties(1);
        try {
            decoded.load(new StringReader(entry));
        } catch (IllegalArgumentException _) {
            throw keys.invalid(line, "\\u needs four hexadecimal digits; write a backslash as \\\\");
        }
        decoded.forEach((name, value) ->
                keys.add(keys.bytesOf(name.toString(), line), keys.bytesOf(value.toString(), line), line));
    }
}
