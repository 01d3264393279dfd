package dev.paxoskv.node.server.api.rest.v1;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.paxoskv.node.server.watch.KeyChange;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Version;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Server-Sent Event with the changes of a revision. It can be written in parts, so that only one part is in memory. */
final class RevisionEvent {
    private static final JsonFactory JSON = new JsonFactory();

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final JsonGenerator json;
    private final long revision;

    /** Begins an event. */
    RevisionEvent(long revision, @Nullable Instant time) {
        this.revision = revision;
        out.writeBytes("data: ".getBytes(UTF_8));
        try {
            json = JSON.createGenerator(out);
            json.writeStartObject();
            json.writeStringField("revision", Long.toString(revision));
            EntryJson.writeTime(json, time);
            json.writeArrayFieldStart("changes");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Adds changes.
     *
     * @param last whether the event ends with them
     * @return the next part of the event
     */
    Buffer add(List<KeyChange> changes, boolean last) {
        try {
            for (KeyChange change : changes) {
                write(change);
            }
            if (last) {
                json.writeEndArray();
                json.writeEndObject();
                json.close();
            } else {
                json.flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (last) {
            // the id comes last: some clients resume after an id even if the rest of its event was lost
            out.writeBytes(("\nid: " + revision + "\n\n").getBytes(UTF_8));
        }
        Buffer part = Buffer.buffer(out.toByteArray());
        out.reset();
        return part;
    }

    private void write(KeyChange change) throws IOException {
        Version version = change.version();
        json.writeStartObject();
        json.writeStringField("type", version.isTombstone() ? "delete" : "put");
        if (version.isTombstone()) {
            EntryJson.writeBytes(json, "key", change.key());
        } else {
            EntryJson.writeFields(json, KeyValue.of(change.key(), version), false);
        }
        KeyValue previous = change.previous();
        if (previous != null) {
            json.writeFieldName("prev");
            EntryJson.write(json, previous, false);
        }
        json.writeEndObject();
    }
}
