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
import dev.paxoskv.node.kubernetes.ChangedLines;
import dev.paxoskv.node.kubernetes.ObjectView;
import dev.paxoskv.node.kubernetes.YamlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options {@code --decode} and {@code --show-secrets}, and the output of a command that has them. */
public final class DecodeOptions {
    /** Has room for the largest value in base64, and fits several times into the heap of a client command. */
    private static final int MAX_YAML_BYTES = 16 << 20;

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
        String yaml = value == null
                ? ""
                : decode(output, List.of(value), List.of(json)).getFirst();
        String text = (heading.isEmpty() ? "" : "---\n# " + heading + "\n") + yaml;
        print(console, output, text, json);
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
        List<String> yaml = decode(
                output,
                Stream.of(Optional.ofNullable(before), Optional.ofNullable(after))
                        .flatMap(Optional::stream)
                        .toList(),
                Stream.of("before", "after")
                        .filter(json::has)
                        .map(json::withObjectProperty)
                        .toList());
        String lines = output.isText()
                ? ChangedLines.between(before == null ? "" : yaml.getFirst(), after == null ? "" : yaml.getLast())
                : "";
        print(console, output, heading + "\n" + lines, json);
    }

    /** Returns the YAML of each value, and replaces each Kubernetes object in its JSON, where it could reveal a Secret. */
    private List<String> decode(Output output, List<byte[]> values, List<ObjectNode> entries) {
        List<Optional<ObjectView>> views = ObjectView.of(values, showSecrets, MAX_YAML_BYTES);
        List<String> yaml = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            ObjectView view = views.get(i).orElse(null);
            if (view == null) {
                Bytes value = Bytes.of(values.get(i));
                yaml.add(yaml(value.isText() ? TextNode.valueOf(value.text()) : BinaryNode.valueOf(values.get(i))));
                continue;
            }
            yaml.add(view.yaml());
            ObjectNode entry = entries.get(i).remove(List.of("value", "value_base64"));
            if (view.reason() != null) {
                entry.put("not_decoded", view.reason());
            } else if (output.isYaml()
                    && YamlWriter.write(view.tree(), MAX_YAML_BYTES).isEmpty()) {
                entry.put("not_decoded", "cannot decode this object: it is too large with its managedFields");
            } else {
                entry.set("object", view.tree());
            }
        }
        return yaml;
    }

    private void print(Console console, Output output, String text, JsonNode json) {
        if (output.isText()) {
            console.out().print(text);
        } else if (output.isYaml()) {
            console.out().print((continued ? "---\n" : "") + yaml(json));
            continued = true;
        } else {
            output.print(console, "", "", () -> json);
        }
    }

    /** The values here are at most as large as a stored value, or were written within the limit before. */
    private static String yaml(JsonNode tree) {
        return YamlWriter.write(tree, Integer.MAX_VALUE).orElseThrow();
    }
}
