package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.input.Visible;
import dev.paxoskv.node.kubernetes.YamlWriter;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The option {@code -o}: prints the results of all commands in the same formats. Used by one thread. */
public final class Output {
    /** The output format of results. */
    public enum Format {
        TABLE,
        WIDE,
        JSON,
        YAML,
        RAW
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "The output format: table, wide (more columns), json, yaml, or raw (only values, for"
                    + " scripts). Default: ${DEFAULT-VALUE}.")
    private Format format = Format.TABLE;

    private boolean continued;

    /** Returns whether the user wants to see more columns. */
    public boolean isWide() {
        return format == Format.WIDE;
    }

    public boolean isRaw() {
        return format == Format.RAW;
    }

    public boolean isYaml() {
        return format == Format.YAML;
    }

    /** Returns whether the format is for people. */
    public boolean isText() {
        return format == Format.TABLE || isWide();
    }

    private boolean isData() {
        return format == Format.JSON || format == Format.YAML;
    }

    /**
     * Prints one result. Call it again for each result of a list.
     *
     * @param text a line for people
     * @param raw the value alone
     * @param json the result for programs
     */
    public void print(Console console, String text, String raw, Supplier<? extends JsonNode> json) {
        switch (format) {
            case TABLE, WIDE -> console.out().println(text);
            case RAW -> console.out().println(raw);
            case JSON -> console.out().println(json.get());
            case YAML -> printYaml(console, json.get());
        }
    }

    /** Prints lines that are the same for people and for scripts. */
    public void print(Console console, List<String> lines, Supplier<? extends JsonNode> json) {
        if (isData()) {
            print(console, "", "", json);
        } else {
            lines.forEach(console.out()::println);
        }
    }

    /** The same for lines that contain stored text. It is escaped, so that it cannot fake a line. */
    public void printStored(Console console, List<String> lines, Supplier<? extends JsonNode> json) {
        print(console, lines.stream().map(Visible::line).toList(), json);
    }

    /** The same for a single result, with its exact value for the raw format. */
    public void printStored(Console console, String text, String raw, Supplier<? extends JsonNode> json) {
        print(console, Visible.line(text), raw, json);
    }

    /** Prints one name per line: escaped for people, and with {@link #printRow} for scripts. */
    public void printNames(Console console, List<String> names, Supplier<? extends JsonNode> json) {
        if (isRaw()) {
            names.forEach(name -> printRow(console, name.getBytes(UTF_8)));
        } else {
            print(console, names.stream().map(Visible::stored).toList(), json);
        }
    }

    /** Prints a table. In the raw format, it has no header, and tabs separate the cells. */
    public void print(Console console, TextTable table, Supplier<? extends JsonNode> json) {
        switch (format) {
            case TABLE -> console.out().print(table.narrow());
            case WIDE -> console.out().print(table);
            case RAW -> console.out().print(table.cells());
            case JSON -> console.out().println(json.get());
            case YAML -> printYaml(console, json.get());
        }
    }

    /** Prints a value unchanged, with a line end. */
    public static void printBytes(Console console, byte[] bytes) {
        console.out().writeBytes(bytes);
        console.out().println();
    }

    /**
     * Prints keys or names as one line of the raw format, with tabs between them. Fails if one contains a separator, because
     * a script would take its parts for other keys.
     */
    public static void printRow(Console console, byte[]... cells) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int i = 0; i < cells.length; i++) {
            requireNoSeparator(cells[i], cells.length > 1);
            if (i > 0) {
                line.write('\t');
            }
            line.writeBytes(cells[i]);
        }
        printBytes(console, line.toByteArray());
    }

    private static void requireNoSeparator(byte[] cell, boolean hasColumns) {
        for (byte each : cell) {
            if (each == '\n' || each == '\r' || (each == '\t' && hasColumns)) {
                throw new CommandFailure(
                        ExitCode.ERROR,
                        "cannot list \"" + Visible.stored(cell) + "\" with -o raw, because it contains a "
                                + (each == '\t' ? "tab" : "line end") + "; use -o json");
            }
        }
    }

    private void printYaml(Console console, JsonNode document) {
        if (continued) {
            console.out().println("---");
        }
        continued = true;
        console.out().writeBytes(YamlWriter.writeUnsorted(document).getBytes(UTF_8));
    }

    /** Whether a person reads the output of this process. */
    @SuppressWarnings("SystemConsoleNull") // it is null without a terminal since Java 25
    public static boolean isOnTerminal() {
        java.io.Console terminal = System.console();
        return terminal != null && terminal.isTerminal();
    }
}
