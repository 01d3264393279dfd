package dev.paxoskv.node.server.api.rest.v1;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.paxoskv.node.server.api.rest.request.Json;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Utf8;
import dev.paxoskv.node.server.service.PointsInTime;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.undo.OldValue;
import dev.paxoskv.node.undo.Origin;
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

    /** Writes a key as it once was. */
    static void write(JsonGenerator json, OldValue old, boolean keysOnly) throws IOException {
        json.writeStartObject();
        writeBytes(json, "key", old.entry().key());
        writeVersion(json, old, keysOnly);
        json.writeEndObject();
    }

    private static void writeVersion(JsonGenerator json, OldValue old, boolean keysOnly) throws IOException {
        KeyValue entry = old.entry();
        if (old.isErased()) {
            json.writeBooleanField("erased", true);
        } else if (!keysOnly) {
            writeBytes(json, "value", entry.value());
        }
        writeRevisions(json, entry.createRevision(), entry.modRevision(), entry.version(), entry.lease());
    }

    /** One version of a key, or for null its deletion. */
    static void write(JsonGenerator json, Origin origin, @Nullable OldValue version) throws IOException {
        json.writeStartObject();
        if (version == null) {
            json.writeStringField("mod_revision", Long.toString(origin.revision()));
            json.writeBooleanField("deleted", true);
        } else {
            writeVersion(json, version, false);
        }
        writeTime(json, PointsInTime.timeOf(origin));
        Author author = origin.author();
        if (author.user() != null) {
            json.writeStringField("user", author.user());
        }
        if (author.leaseExpired()) {
            json.writeBooleanField("lease_expired", true);
        }
        if (author.isHidden()) {
            json.writeBooleanField("user_hidden", true);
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
