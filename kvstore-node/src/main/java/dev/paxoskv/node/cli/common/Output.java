package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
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

    /** The same for lines with stored text, such as names: see {@link Console#printStored}. */
    public void printStored(Console console, List<String> lines, Supplier<? extends JsonNode> json) {
        if (isData()) {
            print(console, "", "", json);
        } else {
            lines.forEach(console::printStored);
        }
    }

    /** The same for one line, with the value alone for the raw format. */
    public void printStored(Console console, String text, String raw, Supplier<? extends JsonNode> json) {
        printStored(console, List.of(isRaw() ? raw : text), json);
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

    /** Prints bytes unchanged, with a line end. */
    public static void printBytes(Console console, byte[] bytes) {
        console.out().writeBytes(bytes);
        console.out().println();
    }

    /** Joins the cells of a line of the raw format. */
    public static byte[] columns(byte[]... cells) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int i = 0; i < cells.length; i++) {
            if (i > 0) {
                line.write('\t');
            }
            line.writeBytes(cells[i]);
        }
        return line.toByteArray();
    }

    private void printYaml(Console console, JsonNode document) {
        if (continued) {
            console.out().println("---");
        }
        continued = true;
        console.out().writeBytes(Yaml.print(document).getBytes(UTF_8));
    }

    /** Whether a person reads the output of this process. */
    @SuppressWarnings("SystemConsoleNull") // it is null without a terminal since Java 25
    public static boolean isOnTerminal() {
        java.io.Console terminal = System.console();
        return terminal != null && terminal.isTerminal();
    }
}
