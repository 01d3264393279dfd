package dev.paxoskv.node.tools.desired;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import dev.paxoskv.node.platform.input.JsonInput;
import dev.paxoskv.node.platform.input.TextReader;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.tools.imports.ExportReader;
import dev.paxoskv.node.tools.imports.InvalidExportException;
import dev.paxoskv.node.tools.rest.OperationFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/** Reads a file of keys in any format. */
public final class SourceFile {
    private static final int PEEKED_CHARS = 64 << 10;
    private static final Pattern EXPORT =
            Pattern.compile("\\{ *(\"key(_base64)?\" *:.*\"value(_base64)?\"|\"end\" *: *true *, *\"keys\") *:");

    /** The parser quotes such a word, which can be a secret. */
    private static final String WITHOUT_QUOTES = "Unrecognized token";

    private SourceFile() {}

    /**
     * Adds the keys of a file, and returns warnings.
     *
     * @param format null for an export or a JSON object, which the content tells apart
     * @param partial whether to accept an export that lacks keys
     */
    public static List<String> read(InputStream bytes, @Nullable SourceFormat format, boolean partial, DesiredKeys keys)
            throws IOException {
        TextReader text = new TextReader(bytes, keys.source());
        if (format == SourceFormat.YAML) {
            YamlSource.read(text, keys);
        } else if (format == SourceFormat.PROPERTIES) {
            PropertiesSource.read(text, keys);
        } else {
            BufferedReader json = new BufferedReader(text);
            return readJson(json, format == null ? isExport(json, keys) : format == SourceFormat.JSONL, partial, keys);
        }
        return List.of();
    }

    private static boolean isExport(BufferedReader text, DesiredKeys keys) throws IOException {
        text.mark(PEEKED_CHARS + 1);
        char[] start = new char[PEEKED_CHARS];
        String first = new String(start, 0, IOUtils.read(text, start))
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith("//"))
                .findFirst()
                .orElse("{");
        text.reset();
        if (!first.startsWith("{") && !first.startsWith("[") && !first.startsWith("/*")) {
            throw keys.invalid(0, "this is not JSON; add --format yaml or --format properties");
        }
        return EXPORT.matcher(first).lookingAt();
    }

    private static List<String> readJson(Reader text, boolean isExport, boolean partial, DesiredKeys keys)
            throws IOException {
        JsonParser parser = JsonInput.parserWithComments(text);
        try {
            if (isExport) {
                return ExportReader.readPermanentKeys(
                        parser,
                        keys.source(),
                        partial,
                        (entry, line) -> keys.addKey(entry.keyBytes(), entry.valueBytes(), line));
            }
            new JsonObjectSource(parser, keys).read();
            return List.of();
        } catch (JsonProcessingException invalid) {
            String cause = JsonInput.cause(invalid);
            throw keys.invalid(
                    parser.currentLocation().getLineNr(),
                    "invalid JSON: "
                            + (cause.startsWith(WITHOUT_QUOTES) ? "a text has no quotes" : Visible.line(cause)));
        } catch (InvalidExportException invalid) {
            throw new OperationFailure(OperationFailure.Kind.FAILED, String.valueOf(invalid.getMessage()));
        }
    }
}
