package dev.paxoskv.node.tools.desired;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.data.kubernetes.YamlWriter;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.undo.Difference;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.Properties;
import org.apache.commons.io.file.PathUtils;

/** Writes keys in a format that people edit. It reads each result back, and fails unless that gives the same keys and values. */
public final class SourceWriter {
    private static final int LONGEST_FILE_NAME = 255;

    private final DesiredKeys keys;
    private final SourceFormat format;

    private SourceWriter(DesiredKeys keys, SourceFormat format) {
        this.keys = keys;
        this.format = format;
    }

    /** Returns the content of a file in YAML, JSON or properties. The names are not nested. */
    public static byte[] file(DesiredKeys keys, SourceFormat format) throws IOException {
        SourceWriter writer = new SourceWriter(keys, format);
        byte[] content = switch (format) {
            case YAML -> writer.yaml();
            case JSON -> writer.json();
            case PROPERTIES -> writer.properties();
            case JSONL, DIRECTORY -> throw new IllegalArgumentException(format.text());
        };
        DesiredKeys read = keys.another();
        try {
            var _ = SourceFile.read(new ByteArrayInputStream(content), format, false, read);
        } catch (OperationFailure unreadable) {
            throw writer.refusal("these keys (" + unreadable.getMessage() + ")");
        }
        writer.requireSame(read);
        return content;
    }

    /** Creates a directory, completely or not at all. Only its owner can read it. */
    public static void directory(DesiredKeys keys, Path target) throws IOException {
        SourceWriter writer = new SourceWriter(keys, SourceFormat.DIRECTORY);
        Path draft = Files.createTempDirectory(
                Objects.requireNonNull(target.toAbsolutePath().getParent()), ".paxoskv-export-");
        try {
            for (Iterator<KeyValue> all = keys.iterator(); all.hasNext(); ) {
                writer.writeFile(draft, all.next());
            }
            DesiredKeys read = keys.another();
            var _ = SourceDirectory.read(draft, false, read);
            writer.requireSame(read);
            Files.move(draft, target);
        } finally {
            if (Files.exists(draft)) {
                PathUtils.deleteDirectory(draft);
            }
        }
    }

    private void writeFile(Path directory, KeyValue entry) throws IOException {
        String name = nameOf(entry);
        for (String part : name.split("/", -1)) {
            if (part.isEmpty()
                    || part.startsWith(".")
                    || part.contains("\0")
                    || part.getBytes(UTF_8).length > LONGEST_FILE_NAME) {
                throw refusal(entry, "a part of it is empty, starts with a dot, or is no name for a file");
            }
        }
        byte[] value = entry.value();
        byte[] line = DesiredKeys.joined(value, new byte[] {'\n'});
        try {
            Path file = directory.resolve(name);
            Path folder = Objects.requireNonNull(file.getParent());
            for (Path above = folder; above != null && !above.equals(directory); above = above.getParent()) {
                if (Files.isRegularFile(above)) {
                    throw refusal(entry, "another key is a file in place of its directory");
                }
            }
            Files.createDirectories(folder);
            Files.write(
                    file,
                    Arrays.equals(SourceDirectory.valueOf(line), value) && !endsLine(value) ? line : value,
                    StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException _) {
            throw refusal(entry, "the file system takes it for another key");
        } catch (InvalidPathException _) {
            throw refusal(entry, "the locale cannot encode its name");
        }
    }

    private static boolean endsLine(byte[] value) {
        return value.length > 0 && value[value.length - 1] == '\n';
    }

    private byte[] yaml() {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        keys.iterator().forEachRemaining(entry -> {
            Bytes value = Bytes.of(entry.value());
            if (value.isText()) {
                tree.put(nameOf(entry), value.text());
            } else {
                tree.put(nameOf(entry), entry.value());
            }
        });
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        YamlWriter.printUnsorted(tree, new PrintStream(content, false, UTF_8));
        return content.toByteArray();
    }

    private byte[] json() throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text).useDefaultPrettyPrinter()) {
            json.writeStartObject();
            for (Iterator<KeyValue> all = keys.iterator(); all.hasNext(); ) {
                KeyValue entry = all.next();
                json.writeStringField(nameOf(entry), textOf(entry));
            }
            json.writeEndObject();
        }
        return (text + "\n").getBytes(UTF_8);
    }

    private byte[] properties() throws IOException {
        Properties all = new Properties();
        keys.iterator().forEachRemaining(entry -> all.setProperty(nameOf(entry), textOf(entry)));
        StringWriter stored = new StringWriter();
        all.store(stored, null);
        String text = stored.toString();
        // The first line has the date, which would be a change in each commit. Readers reject a NUL, and drop a leading
        // mark.
        return text.substring(text.indexOf('\n') + 1)
                .replace("\0", "\\u0000")
                .replace("\ufeff", "\\ufeff")
                .getBytes(UTF_8);
    }

    private String nameOf(KeyValue entry) {
        Bytes name = Bytes.of(keys.nameOf(entry));
        if (!name.isText()) {
            throw refusal(entry, "it is not UTF-8");
        }
        return name.text();
    }

    private String textOf(KeyValue entry) {
        Bytes value = Bytes.of(entry.value());
        if (!value.isText()) {
            throw refusal(entry, "its value is not UTF-8");
        }
        return value.text();
    }

    private void requireSame(DesiredKeys read) {
        Difference.between(keys.iterator(), read.iterator(), difference -> {
            throw refusal("the key " + DesiredKeys.quoted(difference.key())
                    + ", because 'paxoskv apply' would read it differently, for example without its line end");
        });
    }

    private OperationFailure refusal(KeyValue entry, String reason) {
        return refusal("the key " + DesiredKeys.quoted(entry.key()) + ", because " + reason);
    }

    private OperationFailure refusal(String what) {
        return new OperationFailure(
                OperationFailure.Kind.FAILED,
                "the format " + format.text() + " cannot hold " + what + "; nothing was written. Use --format jsonl");
    }
}
