package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.paxoskv.node.data.kubernetes.YamlWriter;
import dev.paxoskv.node.platform.input.Visible;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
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

    /** Holds the mapper, so that only the format JSON loads it. */
    private static final class Json {
        static final JsonMapper MAPPER = JsonMapper.builder()
                .disable(StreamWriteFeature.AUTO_CLOSE_TARGET, StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
                .build();
    }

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
            case JSON -> printJson(console, json.get());
            case YAML -> printYaml(console, json.get());
        }
    }

    /** Prints a result whose line for people ends with stored values, each escaped and after a tab. The raw format omits them. */
    public void printWithValues(Console console, String line, List<byte[]> values, Supplier<? extends JsonNode> json) {
        if (!isText()) {
            print(console, line, line, json);
            return;
        }
        PrintWriter out = writer(console).append(line);
        values.forEach(value -> Visible.stored(value, out.append('\t')::write));
        out.println();
        out.flush();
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
            case JSON -> printJson(console, json.get());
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

    /** For results that are written in pieces, because their escaped text may not fit into the heap. The caller flushes it. */
    private static PrintWriter writer(Console console) {
        return new PrintWriter(new OutputStreamWriter(console.out(), UTF_8));
    }

    private static void printJson(Console console, JsonNode document) {
        PrintWriter out = writer(console);
        try (JsonGenerator json = Json.MAPPER.createGenerator(out)) {
            document.serialize(json, Json.MAPPER.getSerializerProviderInstance());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        out.println();
        out.flush();
    }

    private void printYaml(Console console, JsonNode document) {
        if (continued) {
            console.out().println("---");
        }
        continued = true;
        YamlWriter.printUnsorted(document, console.out());
    }

    /** Whether a person reads the output of this process. */
    @SuppressWarnings("SystemConsoleNull") // it is null without a terminal since Java 25
    public static boolean isOnTerminal() {
        java.io.Console terminal = System.console();
        return terminal != null && terminal.isTerminal();
    }
}
