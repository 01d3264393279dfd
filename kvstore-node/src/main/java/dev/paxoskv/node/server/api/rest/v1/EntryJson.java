package dev.paxoskv.node.server.api.rest.v1;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.paxoskv.node.server.api.rest.request.Json;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Utf8;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Keys with their values and revisions as JSON. It writes them without records, which would copy each value several
 * times and make a list of binary values much slower.
 */
final class EntryJson {
    private EntryJson() {}

    /** Returns an entry as a JSON document in UTF-8. */
    static byte[] document(KeyValue entry) {
        return Json.object(new ByteArrayOutputStream(), json -> writeFields(json, entry, false));
    }

    static void write(JsonGenerator json, KeyValue entry, boolean keysOnly) throws IOException {
        json.writeStartObject();
        writeFields(json, entry, keysOnly);
        json.writeEndObject();
    }

    /** Writes the fields of an entry into the current object. */
    static void writeFields(JsonGenerator json, KeyValue entry, boolean keysOnly) throws IOException {
        writeBytes(json, "key", entry.key());
        if (!keysOnly) {
            writeBytes(json, "value", entry.value());
        }
        writeRevisions(json, entry.createRevision(), entry.modRevision(), entry.version(), entry.lease());
    }

    /** One version of a key, or its deletion. */
    static void write(JsonGenerator json, Version version, @Nullable Instant time, Author author) throws IOException {
        json.writeStartObject();
        if (version.isTombstone()) {
            json.writeStringField("mod_revision", Long.toString(version.modRevision()));
            json.writeBooleanField("deleted", true);
        } else {
            writeBytes(json, "value", version.value());
            writeRevisions(json, version.createRevision(), version.modRevision(), version.version(), version.lease());
        }
        writeTime(json, time);
        if (author.user() != null) {
            json.writeStringField("user", author.user());
        }
        if (author.leaseExpired()) {
            json.writeBooleanField("lease_expired", true);
        }
        json.writeEndObject();
    }

    /** Writes the time of a revision, if it is known. */
    static void writeTime(JsonGenerator json, @Nullable Instant time) throws IOException {
        if (time != null) {
            json.writeStringField("time", time.toString());
        }
    }

    private static void writeRevisions(JsonGenerator json, long created, long modified, long version, long lease)
            throws IOException {
        json.writeStringField("create_revision", Long.toString(created));
        json.writeStringField("mod_revision", Long.toString(modified));
        json.writeStringField("version", Long.toString(version));
        if (lease != 0) {
            json.writeStringField("lease", Parameters.hex(lease));
        }
    }

    /** Writes UTF-8 text as a string, and other bytes as base64 in a field with the suffix {@code _base64}. */
    static void writeBytes(JsonGenerator json, String name, byte[] bytes) throws IOException {
        String text = Utf8.textOrNull(bytes);
        if (text != null) {
            json.writeStringField(name, text);
        } else {
            json.writeFieldName(name + "_base64");
            json.writeBinary(bytes);
        }
    }
}
