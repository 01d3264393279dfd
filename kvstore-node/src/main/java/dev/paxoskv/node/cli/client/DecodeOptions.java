package dev.paxoskv.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.data.kubernetes.ChangedLines;
import dev.paxoskv.node.data.kubernetes.ObjectView;
import dev.paxoskv.node.data.kubernetes.YamlWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options {@code --decode} and {@code --show-secrets}, and the output of a command that has them. */
public final class DecodeOptions {
    /** Has room for the largest value in base64, and fits several times into the heap of a client command. */
    private static final int MAX_YAML_BYTES = 16 << 20;

    /** The same for each side of a change, whose comparison copies both several times. */
    private static final int MAX_COMPARED_BYTES = 6 << 20;

    @Option(
            names = "--decode",
            description = "Print Kubernetes objects as YAML, but hide the data of Secrets. See 'paxoskv help decode'.")
    private boolean decode;

    @Option(names = "--show-secrets", description = "Like --decode, and also print the data of Secrets.")
    private boolean showSecrets;

    private boolean continued;

    /** Returns whether the command must print its results with this class. Fails if the format cannot show them. */
    public boolean isOn(Output output) {
        if ((decode || showSecrets) && output.isRaw()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "-o raw prints the stored bytes: omit it, or omit --decode and --show-secrets");
        }
        return decode || showSecrets;
    }

    /**
     * Prints one result, for people as a YAML document. A value that is no Kubernetes object becomes a YAML string.
     *
     * @param heading one line that names a result in a list, such as its key; empty for a single result
     * @param value null for a deletion
     * @param json the result for programs, in which this method replaces the value
     */
    public void print(Console console, Output output, String heading, byte @Nullable [] value, ObjectNode json) {
        Optional<ObjectView> view = value == null
                ? Optional.empty()
                : viewsOf(List.of(value), MAX_YAML_BYTES).getFirst();
        if (!output.isText()) {
            view.ifPresent(object -> replaceValue(output, json, object));
            printData(console, output, json);
            return;
        }
        console.out().print(heading.isEmpty() ? "" : "---\n# " + heading + "\n");
        if (view.isPresent()) {
            console.out().print(view.get().yaml());
        } else if (value != null) {
            YamlWriter.print(scalar(value), console.out());
        }
    }

    /**
     * Prints a line that names a change, and the lines of YAML that differ. A value is null where the key does not exist.
     *
     * @param json has the states that exist as {@code before} and {@code after}
     */
    public void printChange(
            Console console,
            Output output,
            String heading,
            byte @Nullable [] before,
            byte @Nullable [] after,
            ObjectNode json) {
        List<byte[]> values = Stream.concat(Stream.ofNullable(before), Stream.ofNullable(after))
                .toList();
        List<Optional<ObjectView>> views = viewsOf(values, MAX_COMPARED_BYTES);
        if (!output.isText()) {
            if (before != null) {
                views.getFirst().ifPresent(object -> replaceValue(output, json.withObjectProperty("before"), object));
            }
            if (after != null) {
                views.getLast().ifPresent(object -> replaceValue(output, json.withObjectProperty("after"), object));
            }
            printData(console, output, json);
            return;
        }
        Optional<String> old = comparedYaml(before, views.getFirst());
        Optional<String> current = comparedYaml(after, views.getLast());
        console.out().println(heading);
        console.out()
                .print(old.flatMap(first -> current.map(second -> ChangedLines.between(first, second)))
                        .orElse(ChangedLines.TOO_LARGE));
    }

    private List<Optional<ObjectView>> viewsOf(List<byte[]> values, int maxBytes) {
        return ObjectView.of(values, showSecrets, maxBytes);
    }

    /** Returns nothing if the YAML is too large. */
    private static Optional<String> comparedYaml(byte @Nullable [] value, Optional<ObjectView> view) {
        return value == null
                ? Optional.of("")
                : view.map(ObjectView::yaml).or(() -> YamlWriter.write(scalar(value), MAX_COMPARED_BYTES));
    }

    private static JsonNode scalar(byte[] stored) {
        Bytes value = Bytes.of(stored);
        return value.isText() ? TextNode.valueOf(value.text()) : BinaryNode.valueOf(stored);
    }

    /** Replaces a Kubernetes object in its JSON, where it could reveal a Secret. */
    private static void replaceValue(Output output, ObjectNode entry, ObjectView view) {
        entry.remove(List.of("value", "value_base64"));
        if (view.reason() != null) {
            entry.put("not_decoded", view.reason());
        } else if (output.isYaml()
                && YamlWriter.write(view.tree(), MAX_YAML_BYTES).isEmpty()) {
            entry.put("not_decoded", "cannot decode this object: it is too large with its managedFields");
        } else {
            entry.set("object", view.tree());
        }
    }

    private void printData(Console console, Output output, JsonNode json) {
        if (output.isYaml()) {
            console.out().print(continued ? "---\n" : "");
            YamlWriter.print(json, console.out());
            continued = true;
        } else {
            output.print(console, "", "", () -> json);
        }
    }
}
