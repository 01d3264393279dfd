package dev.paxoskv.node.data.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.platform.input.Visible;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Writes a tree as YAML in the layout of kubectl. Jackson's writer does not fit: it leaves strings such as {@code 0x1F}
 * unquoted, and does not escape the characters that reorder text.
 */
public final class YamlWriter {
    private static final String INDICATORS = "?:,[]{}#&*!|>'\"%@` ";

    /** YAML limits a key without the marker {@code ?} to 1,024 characters. */
    private static final int MAX_SIMPLE_KEY = 1000;

    /** What YAML 1.1 or 1.2 can read as something other than a string. */
    private static final Pattern OTHER_TYPE = Pattern.compile("(?i)y|n|yes|no|on|off|true|false|null|~|<<|="
            + "|[-+]?(0[xob][0-9a-f_]++|\\.inf|\\.nan|(?=[_.]*+[0-9]|\\._)[0-9_:]*+\\.?[0-9_]*+(e[-+]?[0-9_]++)?)"
            + "|[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}([t ].*)?|-( .*)?|(---|\\.\\.\\.).*");

    /** The alphabetical order, and then the fields that have only numbers. */
    private static final Comparator<String> ORDER = Comparator.<String>comparingInt(
                    name -> ProtobufDecoder.isNumber(name) ? name.length() : 0)
            .thenComparing(Comparator.naturalOrder());

    private static final int PIECE_CHARS = 8 << 10;

    private final StringBuilder piece = new StringBuilder();
    private final Consumer<String> out;
    private final Comparator<String> order;
    private long charsLeft;

    private YamlWriter(Consumer<String> out, long maxChars, Comparator<String> order) {
        this.out = out;
        this.order = order;
        charsLeft = maxChars;
    }

    /** Returns lines that each have a line end. The result is empty if they would have more than {@code maxChars}. */
    public static Optional<String> write(JsonNode tree, int maxChars) {
        StringJoiner text = new StringJoiner("");
        try {
            new YamlWriter(text::add, maxChars, ORDER).document(tree);
            return Optional.of(text.toString());
        } catch (Budget.ExceededException _) {
            return Optional.empty();
        }
    }

    /** Prints the same lines in pieces, so that they need not fit into the heap. */
    public static void print(JsonNode tree, PrintStream out) {
        new YamlWriter(out::print, Long.MAX_VALUE, ORDER).document(tree);
    }

    /** The same with the fields in their own order. */
    public static void printUnsorted(JsonNode tree, PrintStream out) {
        new YamlWriter(out::print, Long.MAX_VALUE, (_, _) -> 0).document(tree);
    }

    private void document(JsonNode tree) {
        value(tree, 0);
        flush();
    }

    /** Continues the current line with a value. Its further lines start at the column {@code indent}. */
    private void value(JsonNode node, int indent) {
        if (node.isTextual() && isBlock(node.asText())) {
            block(node.asText(), Math.max(indent, 2));
        } else if (node.isTextual()) {
            string(node.asText(), this::append);
            append("\n");
        } else if (node.isEmpty()) {
            append(scalar(node) + "\n");
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                append(" ".repeat(i == 0 ? 0 : indent) + "- ");
                value(node.get(i), indent + 2);
            }
        } else {
            List<String> names = node.propertyStream()
                    .map(field -> field.getKey())
                    .sorted(order)
                    .toList();
            for (int i = 0; i < names.size(); i++) {
                append(" ".repeat(i == 0 ? 0 : indent));
                field(names.get(i), node.get(names.get(i)), indent);
            }
        }
    }

    private void field(String name, JsonNode value, int indent) {
        boolean isLong = name.length() > MAX_SIMPLE_KEY || lengthOf(name) > MAX_SIMPLE_KEY;
        append(isLong ? "? " : "");
        string(name, this::append);
        append(isLong ? "\n" + " ".repeat(indent) + ":" : ":");
        int inner = value.isArray() ? indent : indent + 2;
        append(value.isEmpty() ? " " : "\n" + " ".repeat(inner));
        value(value, inner);
    }

    private static int lengthOf(String name) {
        StringBuilder key = new StringBuilder();
        string(name, key::append);
        return key.length();
    }

    private void block(String text, int indent) {
        append(text.endsWith("\n") ? "|\n" : "|-\n");
        text.lines().forEach(line -> append(line.isEmpty() ? "\n" : " ".repeat(indent) + line + "\n"));
    }

    private static boolean isBlock(String text) {
        return text.contains("\n")
                && !Character.isWhitespace(text.charAt(0))
                && !text.endsWith("\n\n")
                && text.codePoints().noneMatch(point -> point != '\n' && point != '\t' && needsEscape(point));
    }

    private static String scalar(JsonNode node) {
        if (node.isContainerNode()) {
            return node.isArray() ? "[]" : "{}";
        }
        return (node.isBinary() ? "!!binary " : "") + node.asText();
    }

    private static void string(String text, Consumer<String> out) {
        if (text.isEmpty()
                || text.codePoints().anyMatch(YamlWriter::needsEscape)
                || OTHER_TYPE.matcher(text).matches()) {
            out.accept("\"");
            text.codePoints().forEach(point -> out.accept(escaped(point)));
            out.accept("\"");
            return;
        }
        boolean isPlain = INDICATORS.indexOf(text.charAt(0)) < 0
                && !text.endsWith(" ")
                && !text.endsWith(":")
                && !text.contains(": ")
                && !text.contains(" #");
        out.accept(isPlain ? text : "'" + text.replace("'", "''") + "'");
    }

    private static String escaped(int point) {
        return switch (point) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> {
                if (!needsEscape(point)) {
                    yield Character.toString(point);
                }
                String digits = HexFormat.of().toHexDigits(point);
                yield Character.isBmpCodePoint(point) ? "\\u" + digits.substring(4) : "\\U" + digits;
            }
        };
    }

    private static boolean needsEscape(int point) {
        return Visible.isHidden(point)
                || Character.getType(point) == Character.SURROGATE
                || point == 0xfffe
                || point == 0xffff;
    }

    private void append(String text) {
        charsLeft -= text.length();
        if (charsLeft < 0) {
            throw new Budget.ExceededException();
        }
        if (piece.length() + text.length() <= PIECE_CHARS) {
            piece.append(text);
        } else {
            flush();
            out.accept(text);
        }
    }

    private void flush() {
        out.accept(piece.toString());
        piece.setLength(0);
    }
}
