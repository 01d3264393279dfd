package dev.paxoskv.node.tools.imports;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.platform.input.JsonInput;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.tools.imports.JsonSource.Item;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads an export of any size once, and passes on its entries. The input is one of three: JSON Lines, arrays of
 * {@code consul kv export}, or objects of {@code etcdctl get -w json}. Several exports of one kind may follow each other.
 *
 * <p>Each entry has a position, after which an interrupted import can continue: its line in JSON Lines, else its number.
 */
public final class ExportReader {
    private static final int PEEKED_CHARS = 4096;
    private static final Pattern ETCD_START =
            Pattern.compile("\\{(?![^{}]*\"key(_base64)?\"\\s*:)\\s*\"(header|kvs|count|more)\"");
    /** Limits the entries that wait until a value shows that the export has values. */
    private static final int MOST_WITHOUT_VALUE = 10_000;

    private static final int MOST_BYTES_WITHOUT_VALUE = 16 << 20;

    private final String name;
    private final Options options;
    private final ObjLongConsumer<ImportEntry> receiver;
    private final ExportEntries entries = new ExportEntries();
    private final List<ImportEntry> withoutValue = new ArrayList<>();
    private final List<Long> theirPositions = new ArrayList<>();
    private long bytesWithoutValue;
    private boolean hasValues;
    private long number;
    private long skippedWithLease;

    /** What happens to a key that had a lease. */
    public enum Leased {
        REJECT,
        SKIP,
        INCLUDE
    }

    /**
     * How to read.
     *
     * @param format null to take it from the outer shape
     * @param skip the position of the last entry that is not passed on
     * @param partial whether to accept an export that lacks keys
     * @param leased what to do with the keys that had a lease
     */
    public record Options(@Nullable ExportFormat format, long skip, boolean partial, Leased leased) {}

    private ExportReader(String name, Options options, ObjLongConsumer<ImportEntry> receiver) {
        this.name = name;
        this.options = options;
        this.receiver = receiver;
    }

    /**
     * Passes each entry and its position to the receiver, and returns warnings.
     *
     * @param text has only LF as its line end
     * @param name the name of the text in messages
     * @throws InvalidExportException at the first defect; entries before it may have been passed on
     */
    public static List<String> read(Reader text, String name, Options options, ObjLongConsumer<ImportEntry> receiver)
            throws IOException {
        ExportReader reader = new ExportReader(name, options, receiver);
        reader.read(new BufferedReader(text));
        return reader.warnings();
    }

    /** The same for the keys without a lease in an export of PaxosKV. The caller reports errors of the parser. */
    public static List<String> readPermanentKeys(
            JsonParser parser, String name, boolean partial, ObjLongConsumer<ImportEntry> receiver) throws IOException {
        ExportReader reader =
                new ExportReader(name, new Options(ExportFormat.PAXOSKV, 0, partial, Leased.SKIP), receiver);
        reader.readLines(new JsonSource(parser, name, 0));
        return reader.warnings();
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>(entries.losses());
        if (skippedWithLease > 0) {
            warnings.add("skipped " + skippedWithLease + " keys with a lease");
        }
        return warnings;
    }

    private void read(BufferedReader text) throws IOException {
        String start = peek(text);
        boolean etcd = ETCD_START.matcher(start).lookingAt();
        boolean lines = !etcd && !start.startsWith("[");
        if (lines && options.skip() == 0) {
            requireJson(start);
        }
        long skipped = lines ? skipLines(text) : 0;
        try (JsonParser parser = JsonInput.parser(text)) {
            read(new JsonSource(parser, name, skipped), lines, etcd);
        }
        if (!withoutValue.isEmpty()) {
            throw keysOnly();
        }
    }

    private void read(JsonSource json, boolean lines, boolean etcd) throws IOException {
        try {
            if (lines) {
                readLines(json);
            }
            while (!lines && json.parser().nextToken() != null) {
                if (json.parser().currentToken() != (etcd ? JsonToken.START_OBJECT : JsonToken.START_ARRAY)) {
                    throw json.invalid("something else follows the end of the export");
                }
                if (etcd) {
                    readEtcd(json);
                } else {
                    readArray(json);
                }
            }
        } catch (JsonProcessingException e) {
            long line = json.skippedLines() + json.parser().currentLocation().getLineNr();
            throw new InvalidExportException(name + ", line " + line + ": invalid JSON: " + JsonInput.cause(e));
        }
    }

    private static String peek(BufferedReader text) throws IOException {
        text.mark(PEEKED_CHARS + 1);
        StringBuilder start = new StringBuilder();
        for (int c = text.read(); c >= 0 && start.length() < PEEKED_CHARS; c = text.read()) {
            start.append((char) c);
        }
        text.reset();
        return start.toString().stripLeading();
    }

    private void requireJson(String start) throws InvalidExportException {
        if (!start.isEmpty() && !start.startsWith("{")) {
            throw new InvalidExportException(
                    name + " does not start with JSON; expected the output of 'paxoskv export',"
                            + " 'consul kv export' or 'etcdctl get -w json'");
        }
    }

    /** Skipped lines are not parsed, so that an import can continue after an invalid one. */
    private long skipLines(Reader text) throws IOException {
        long skipped = 0;
        while (skipped < options.skip()) {
            int c = text.read();
            if (c < 0) {
                break;
            }
            skipped += c == '\n' ? 1 : 0;
        }
        return skipped;
    }

    private void readLines(JsonSource json) throws IOException {
        boolean complete = false;
        long unread = json.skippedLines();
        long previous = 0;
        long keys = 0;
        while (json.parser().nextToken() != null) {
            if (json.line() == previous) {
                throw json.invalid("found two values on one line; write one object per line");
            }
            Item item = json.item();
            previous = json.line();
            complete = isEnd(item); // another export may follow
            if (!complete) {
                keys++;
                accept(item, formatOf(item, ExportFormat.PAXOSKV, !ExportEntries.hasForeignField(item)), previous);
                continue;
            }
            checkCount(item, keys, unread);
            keys = 0;
            unread = 0;
        }
        if (!complete && !options.partial()) {
            throw new InvalidExportException(
                    previous == 0
                            ? name + " is empty" + (options.skip() > 0 ? " after line " + options.skip() : "")
                            : name + " is truncated: the last line of an export is missing; export it again, or add"
                                    + " --partial for a file that has no such line");
        }
    }

    /** Each line that was skipped unread may have had one of the keys. */
    private void checkCount(Item last, long keys, long unread) throws InvalidExportException {
        long stated = last.fields().path("keys").asLong(keys);
        long most = keys + unread;
        if ((stated < keys || stated > most) && !options.partial()) {
            throw last.invalid("the export had " + stated + " keys, but " + (stated < keys ? keys : most)
                    + " are here; export it again, or add --partial if you have edited it");
        }
    }

    /**
     * The outer shape of the input tells its format. Tools such as {@code jq} change that shape, and text can look like
     * base64, so an entry that does not fit needs the option.
     */
    private ExportFormat formatOf(Item item, ExportFormat ofShape, boolean fits) throws InvalidExportException {
        if (options.format() != null) {
            return options.format();
        }
        if (!fits) {
            throw item.invalid("the entry can be text or base64; add --format paxoskv for text, or --format consul or"
                    + " --format etcd for their exports");
        }
        return ofShape;
    }

    private static boolean isEnd(Item item) {
        JsonNode fields = item.fields();
        return fields.path("end").asBoolean() && !fields.has("key") && !fields.has("key_base64");
    }

    private void readArray(JsonSource json) throws IOException {
        while (json.parser().nextToken() != JsonToken.END_ARRAY) {
            Item item = json.item();
            if (isEnd(item)) {
                continue;
            }
            boolean fits = item.fields().has("flags") || !item.fields().has("value");
            accept(item, formatOf(item, ExportFormat.CONSUL, fits), ++number);
        }
    }

    private void readEtcd(JsonSource json) throws IOException {
        JsonParser parser = json.parser();
        long before = number;
        long count = 0;
        boolean more = false;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            parser.nextToken();
            switch (field) {
                case "header" -> json.skipValue();
                case "kvs" -> readKeyValues(json);
                case "count" -> count = json.value().asLong();
                case "more" -> more = json.value().asBoolean();
                default ->
                    throw json.invalid("unknown field \"" + field + "\"; expected the output of 'etcdctl get -w json'");
            }
        }
        if ((more || count > number - before) && !options.partial()) {
            throw json.invalid("the export is incomplete: it has " + (number - before) + " of " + count
                    + " keys; run etcdctl without --limit and --count-only, or add --partial");
        }
    }

    private void readKeyValues(JsonSource json) throws IOException {
        if (json.parser().currentToken() != JsonToken.START_ARRAY) {
            throw json.invalid("\"kvs\" is " + JsonSource.kind(json.value()) + "; expected an array");
        }
        while (json.parser().nextToken() != JsonToken.END_ARRAY) {
            accept(json.item(), options.format() != null ? options.format() : ExportFormat.ETCD, ++number);
        }
    }

    /** The output of {@code etcdctl get --keys-only} looks like empty values. Importing it would erase the real ones. */
    private void accept(Item item, ExportFormat format, long position) throws InvalidExportException {
        ImportEntry entry = entries.of(item, format);
        hasValues |= format != ExportFormat.ETCD
                || options.format() != null
                || item.fields().has("value");
        boolean isWanted = isWanted(item, entry, position);
        if (!hasValues && !isWanted) {
            return;
        }
        if (!hasValues) {
            withoutValue.add(entry);
            theirPositions.add(position);
            bytesWithoutValue += entry.size();
            if (withoutValue.size() > MOST_WITHOUT_VALUE || bytesWithoutValue > MOST_BYTES_WITHOUT_VALUE) {
                throw keysOnly();
            }
            return;
        }
        for (int i = 0; i < withoutValue.size(); i++) {
            pass(withoutValue.get(i), theirPositions.get(i));
        }
        withoutValue.clear();
        theirPositions.clear();
        if (isWanted) {
            pass(entry, position);
        }
    }

    private boolean isWanted(Item item, ImportEntry entry, long position) throws InvalidExportException {
        if (!ExportEntries.hasLease(item) || position <= options.skip()) {
            return true;
        }
        return switch (options.leased()) {
            case INCLUDE -> true;
            case SKIP -> {
                skippedWithLease++;
                yield false;
            }
            case REJECT ->
                throw item.invalid("the key \"" + Visible.stored(entry.keyBytes()) + "\" has a lease, but would never"
                        + " expire after an import; add --skip-leased to omit such keys, or --include-leased to make"
                        + " them permanent");
        };
    }

    private void pass(ImportEntry entry, long position) {
        if (position > options.skip()) {
            receiver.accept(entry, position);
        }
    }

    private InvalidExportException keysOnly() {
        return new InvalidExportException(name + " has keys without values; run etcdctl without --keys-only, or add"
                + " --format etcd if the values are empty");
    }
}
