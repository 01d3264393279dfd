package dev.paxoskv.node.tools.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.platform.input.JsonInput;
import dev.paxoskv.node.tools.imports.JsonSource.Item;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the objects of one export into keys and values, and counts what cannot be imported with them. */
final class ExportEntries {
    /** The maximum of the setting {@code max-request-bytes}. */
    private static final int MOST_BYTES = 10 << 20;

    static final String TOO_LARGE =
            "the key and the value are larger than " + (MOST_BYTES >> 20) + " MiB, which no cluster accepts";

    private static final Set<String> ETCD_FIELDS =
            Set.of("key", "value", "create_revision", "mod_revision", "version", "lease");
    /** Those of an export, and of {@code get --prefix -o json}. */
    private static final Set<String> OWN_FIELDS = Set.of(
            "key",
            "value",
            "key_base64",
            "value_base64",
            "create_revision",
            "mod_revision",
            "version",
            "lease",
            "revision");

    private static final Set<String> CONSUL_FIELDS = Set.of("key", "flags", "value", "namespace", "partition");

    private static final int MOST_NAMED = 10;

    private final Set<String> ignored = new LinkedHashSet<>();
    private long withFlags;
    private @Nullable String namespace;

    /** Whether any format has this field, in an entry or in its last line. */
    static boolean isKnown(String field) {
        return OWN_FIELDS.contains(field)
                || CONSUL_FIELDS.contains(field)
                || field.equals("end")
                || field.equals("keys");
    }

    /** Whether an object has a field of Consul or etcd that {@code paxoskv export} does not write. */
    static boolean hasForeignField(Item item) {
        return Stream.of("flags", "create_revision", "mod_revision", "version").anyMatch(item.fields()::has);
    }

    ImportEntry of(Item item, ExportFormat format) throws InvalidExportException {
        ImportEntry entry = switch (format) {
            case PAXOSKV -> own(item);
            case CONSUL -> consul(item);
            case ETCD -> etcd(item);
        };
        if (!entry.key().hasRemaining()) {
            throw item.invalid("the key is empty");
        }
        if (entry.size() > MOST_BYTES) {
            throw item.invalid(TOO_LARGE);
        }
        withFlags += format == ExportFormat.CONSUL && isSet(item.fields().path("flags")) ? 1 : 0;
        return entry;
    }

    static boolean hasLease(Item item) {
        return isSet(item.fields().path("lease"));
    }

    private static boolean isSet(JsonNode number) {
        return number.isTextual() ? !number.asText().matches("0*") : number.asDouble() != 0;
    }

    /** Returns warnings about data that the export has and the import drops. */
    List<String> losses() {
        List<String> losses = new ArrayList<>(ignored);
        if (withFlags > 0) {
            losses.add("Consul's flags are not imported (keys with flags: " + withFlags + ")");
        }
        return losses;
    }

    private void ignore(String warning) {
        if (ignored.size() < MOST_NAMED) {
            ignored.add(warning);
        }
    }

    private ImportEntry own(Item item) throws InvalidExportException {
        if (!item.fields().has("key") && !item.fields().has("key_base64")) {
            requireOnly(item, OWN_FIELDS); // names a misspelled field
        }
        for (var field : item.fields().properties()) {
            if (!OWN_FIELDS.contains(field.getKey())) {
                ignore("the unknown field \"" + field.getKey() + "\" is ignored");
            }
        }
        return new ImportEntry(textOrBase64(item, "key"), textOrBase64(item, "value"));
    }

    private ImportEntry consul(Item item) throws InvalidExportException {
        requireOnly(item, CONSUL_FIELDS);
        String own = item.fields().path("partition").asText("") + "/"
                + item.fields().path("namespace").asText("");
        if (namespace != null && !namespace.equals(own)) {
            throw item.invalid("keys of several Consul namespaces or partitions would replace each other; export one");
        }
        namespace = own;
        ByteBuffer key = text(item, "key");
        return new ImportEntry(
                key, item.fields().path("value").isNull() ? ByteBuffer.allocate(0) : base64(item, "value"));
    }

    /** etcd omits an empty value. */
    private static ImportEntry etcd(Item item) throws InvalidExportException {
        requireOnly(item, ETCD_FIELDS);
        ByteBuffer key = base64(item, "key");
        return new ImportEntry(key, item.fields().has("value") ? base64(item, "value") : ByteBuffer.allocate(0));
    }

    private static void requireOnly(Item item, Set<String> known) throws InvalidExportException {
        if (item.fields().has("LockIndex")) {
            throw item.invalid("this is a response of Consul's HTTP API; use the output of 'consul kv export'");
        }
        for (var field : item.fields().properties()) {
            if (!known.contains(field.getKey())) {
                throw item.invalid("unknown field \"" + field.getKey() + "\"; expected \"key\" and \"value\"");
            }
        }
    }

    private static ByteBuffer textOrBase64(Item item, String name) throws InvalidExportException {
        String encoded = name + "_base64";
        if (item.fields().has(name) && item.fields().has(encoded)) {
            throw item.invalid("found both \"" + name + "\" and \"" + encoded + "\"; remove one");
        }
        return item.fields().has(encoded) ? base64(item, encoded) : text(item, name);
    }

    private static ByteBuffer text(Item item, String name) throws InvalidExportException {
        String text = string(item, name);
        if (text.length() > MOST_BYTES) {
            throw item.invalid(TOO_LARGE);
        }
        String defect = JsonInput.defectOf(text);
        if (!defect.isEmpty()) {
            throw item.invalid('"' + name + "\" " + defect);
        }
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    private static ByteBuffer base64(Item item, String name) throws InvalidExportException {
        String text = string(item, name);
        try {
            if (text.length() % 4 == 0 || name.endsWith("_base64")) { // Consul and etcd always add the padding
                return ByteBuffer.wrap(Base64.getDecoder().decode(text));
            }
        } catch (IllegalArgumentException _) {
            // reported below
        }
        throw item.invalid('"' + name + "\" is not valid base64");
    }

    private static String string(Item item, String name) throws InvalidExportException {
        JsonNode value = item.fields().path(name);
        if (value.isMissingNode()) {
            throw item.invalid("the field \"" + name + "\" is missing");
        }
        if (!value.isTextual()) {
            throw item.invalid('"' + name + "\" is " + JsonSource.kind(value) + "; write it as a string in quotes");
        }
        return value.textValue();
    }
}
