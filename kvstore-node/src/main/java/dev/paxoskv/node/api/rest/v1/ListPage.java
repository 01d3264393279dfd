package dev.paxoskv.node.api.rest.v1;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.Keys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Writes one page of a list as JSON. Reads a few keys at a time and ends the page early when it becomes large. So memory use
 * is limited, regardless of the limit and the size of the values.
 */
final class ListPage {

    /** A page that has reached this size takes no more keys. */
    private static final int ENOUGH_BYTES = 4 << 20;

    private static final int KEYS_AT_ONCE = 1000;
    private static final int ENTRIES_AT_ONCE = 16;
    private static final JsonFactory JSON = new JsonFactory();

    private final ReadView view;
    private final ListRequest request;
    private final long revision;

    private ListPage(ReadView view, ListRequest request) {
        this.view = view;
        this.request = request;
        revision = request.revision() == 0 ? view.revision() : request.revision();
    }

    /**
     * Returns the page in UTF-8.
     *
     * @throws ProblemException if the revision cannot be read
     */
    static byte[] of(ReadView view, ListRequest request) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(out)) {
            new ListPage(view, request).write(json, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private void write(JsonGenerator json, ByteArrayOutputStream out) throws IOException {
        json.writeStartObject();
        json.writeStringField("revision", Long.toString(revision));
        if (request.countOnly()) {
            json.writeNumberField(
                    "count", range(range(request.from()).withCountOnly()).count());
        } else {
            writeItems(json, out);
        }
        json.writeEndObject();
    }

    private void writeItems(JsonGenerator json, ByteArrayOutputStream out) throws IOException {
        byte[] next = request.from();
        int left = request.limit();
        boolean more = true;
        json.writeArrayFieldStart("items");
        while (more && left > 0 && out.size() < ENOUGH_BYTES) {
            RangeReply batch = read(next, left);
            for (KeyValue entry : batch.kvs()) {
                EntryJson.write(json, entry, request.keysOnly());
                next = Keys.successor(entry.key());
            }
            left -= batch.kvs().size();
            more = batch.more();
            json.flush();
        }
        json.writeEndArray();
        if (more) {
            json.writeStringField("cursor", new Cursor(revision, next, request.rangeEnd()).encoded());
        }
    }

    private RangeReply read(byte[] from, int left) {
        return request.keysOnly()
                ? page(range(from).withLimit(Math.min(left, KEYS_AT_ONCE)).withKeysOnly())
                : page(range(from).withLimit(Math.min(left, ENTRIES_AT_ONCE)));
    }

    private Range range(byte[] from) {
        return Range.of(from, request.rangeEnd()).withRevision(revision);
    }

    private RangeReply page(Range range) {
        return entries(view.page(range));
    }

    private RangeReply range(Range range) {
        return entries(view.range(range));
    }

    private static RangeReply entries(Reply reply) {
        return switch (reply) {
            case RangeReply range -> range;
            case Reply.Failure failure -> throw new ProblemException(Problem.of(failure));
            case Reply other -> throw new IllegalStateException("unexpected reply to a range: " + other);
        };
    }
}
