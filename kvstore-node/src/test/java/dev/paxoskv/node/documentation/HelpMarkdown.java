package dev.paxoskv.node.documentation;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts texts of the help to Markdown that both GitHub and VitePress render literally. */
final class HelpMarkdown {
    private static final String INDENT = "  ";

    /** What is set as code: a quoted literal, or an option, variable, address or path. */
    private static final Pattern CODE = Pattern.compile(String.join(
            "|",
            "(?<![\\w'])'(?<quoted>[^' ][^']*)'(?!\\w)",
            "''",
            "(?<![\\w-])--[a-z][a-z-]*(?:=\\w+)?",
            "(?<![\\w-])-o\\b(?: (?:table|wide|json|yaml|raw)\\b)?",
            "\\$?\\b(?:PAXOSKV|AWS)_[A-Z0-9_]+",
            "\\b(?:s3|https?)://[\\w/:]+",
            "(?<!\\S)/[a-z]+\\b"));

    private static final Pattern FIELDS = Pattern.compile("^JSON fields: [\\w, ]+\\.");
    private static final Pattern FIELD = Pattern.compile("\\w+(?=[,.])");
    private static final Pattern MARKUP = Pattern.compile("[\\\\`*\\[]|(?<!\\w)_");

    private HelpMarkdown() {}

    /** Converts a footer in the form that {@code CommandHelp} describes. */
    static List<String> blocks(String... footer) {
        List<String> blocks = new ArrayList<>();
        List<String> lines = String.join("\n", footer).lines().toList();
        int next = 0;
        while (next < lines.size()) {
            String line = lines.get(next);
            List<String> group = group(lines.subList(next, lines.size()));
            next += group.size();
            if (line.startsWith(INDENT)) {
                blocks.add(fenced(String.join("\n", group).indent(-INDENT.length())));
            } else if (line.startsWith("- ")) {
                blocks.add(
                        String.join("\n", group.stream().map(HelpMarkdown::text).toList()));
            } else if (!line.isEmpty()) {
                blocks.add(text(line));
            }
        }
        return blocks;
    }

    /** Returns the first line, or all lines of the example or the list that it starts. */
    private static List<String> group(List<String> lines) {
        for (String start : List.of(INDENT, "- ")) {
            if (lines.getFirst().startsWith(start)) {
                return lines.stream().takeWhile(line -> line.startsWith(start)).toList();
            }
        }
        return lines.subList(0, 1);
    }

    static String fenced(String code) {
        return "```text\n" + code.stripTrailing() + "\n```";
    }

    static String text(String help) {
        String source = FIELDS.matcher(help)
                .replaceFirst(list -> FIELD.matcher(list.group()).replaceAll("'$0'"));
        StringBuilder markdown = new StringBuilder();
        Matcher code = CODE.matcher(source);
        int end = 0;
        while (code.find()) {
            String quoted = code.group("quoted");
            markdown.append(escaped(source.substring(end, code.start())))
                    .append(code(quoted == null ? code.group() : quoted));
            end = code.end();
        }
        return markdown.append(escaped(source.substring(end))).toString();
    }

    /** Vue evaluates double braces in inline code too, unless the element has {@code v-pre}. */
    static String code(String literal) {
        return literal.contains("{{") ? "<code v-pre>" + escaped(literal) + "</code>" : "`" + literal + "`";
    }

    /** Returns a row of a table whose cells are Markdown. */
    static String row(String... cells) {
        StringBuilder row = new StringBuilder("|");
        for (String cell : cells) {
            row.append(' ').append(cell.replace("|", "\\|")).append(" |");
        }
        return row.toString();
    }

    private static String escaped(String text) {
        return MARKUP.matcher(text).replaceAll("\\\\$0").replace("<", "&lt;").replace("{{", "{<!---->{");
    }
}
