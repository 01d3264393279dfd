package dev.paxoskv.node.server.api.rest.v1;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.paxoskv.client.model.ErasedHistory;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Json;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.Histories;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.undo.Comparison;
import dev.paxoskv.node.undo.KeyVersions;
import dev.paxoskv.node.undo.OldValue;
import dev.paxoskv.node.undo.Origin;
import dev.paxoskv.node.undo.Selection;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The past of keys: the versions of one, a range as it once was, and the erasure of old values. */
@Singleton
@Path("/api/v1/history")
@Produces(MediaType.APPLICATION_JSON)
public class HistoryResource {
    private static final int DEFAULT_LIMIT = 100;

    private final Histories histories;

    HistoryResource(Services services) {
        histories = services.histories();
    }

    /** Returns a page of the versions of a key, the newest first. */
    @GET
    @Measured("history")
    public CompletionStage<byte[]> history(RoutingContext http) {
        RequestTarget target = Exchange.of(http).onlyReads().target();
        byte[] key = key(target.requireOnly("key", RequestTarget.KEY_BASE64, "limit", "cursor", "consistency"));
        long from = target.positive("cursor", Long.MAX_VALUE);
        int limit = ListRequest.limit(target, DEFAULT_LIMIT, ListRequest.MAX_LIMIT);
        boolean marksErased = ErasedHeader.isSent(http);
        return histories.versions(
                context(http), key, from, target.consistency(), versions -> page(versions, limit, marksErased));
    }

    /** Returns a page of the keys at a revision. */
    @GET
    @Path("/keys")
    @Measured("history_keys")
    public CompletionStage<byte[]> keys(RoutingContext http) {
        RequestTarget target = Exchange.of(http).onlyReads().target();
        Range range = ListRequest.read(
                target.requireOnly("prefix", "start", "end", "revision", "keys_only", "limit", "cursor"));
        if (range.revision() == 0) {
            throw Problem.invalid("the parameter revision is missing; GET /api/v1/revision finds the one of a time");
        }
        return histories.state(context(http), range, state -> page(state, range));
    }

    /** Erases the old values of a key or a prefix. */
    @DELETE
    @Measured("erase_history")
    public CompletionStage<ErasedHistory> erase(RoutingContext http) {
        RequestTarget target = Exchange.of(http).target().requireOnly("key", "prefix");
        if (target.bytes("key") == null && target.bytes("prefix") == null) {
            throw Problem.invalid("give a key or a prefix; an empty prefix erases the old values of all keys");
        }
        return histories
                .erase(context(http), RevertParameters.selection(target, Selection.ALL))
                .thenApply(erased -> new ErasedHistory(erased.revision(), erased.pending()));
    }

    private static byte[] key(RequestTarget target) {
        byte[] text = target.bytes("key");
        String encoded = target.text(RequestTarget.KEY_BASE64);
        if ((text == null) == (encoded == null)) {
            throw Problem.invalid("expected the parameter key, or key_base64 with base64");
        }
        byte[] key = text == null ? Parameters.base64(RequestTarget.KEY_BASE64, encoded) : text;
        if (key.length == 0) {
            throw Problem.invalid("the key must not be empty");
        }
        return Parameters.key("the key", key);
    }

    private static byte[] page(Comparison.State state, Range range) {
        return Json.object(new ByteArrayOutputStream(), json -> {
            json.writeStringField("revision", Long.toString(range.revision()));
            json.writeArrayFieldStart("items");
            for (OldValue old : state.keys()) {
                EntryJson.write(json, old, range.keysOnly());
            }
            json.writeEndArray();
            byte[] next = state.next();
            if (next != null) {
                json.writeStringField("cursor", new ListCursor(range.revision(), next, range.rangeEnd()).encoded());
            }
        });
    }

    private static byte[] page(Histories.Versions versions, int limit, boolean marksErased) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        return Json.object(out, json -> {
            json.writeStringField("revision", Long.toString(versions.revision()));
            json.writeStringField("compact_revision", Long.toString(versions.compactRevision()));

            json.writeArrayFieldStart("items");
            Items items = new Items(json, out, limit, marksErased);
            versions.reader().accept(items);
            json.writeEndArray();
            json.writeStringField(
                    "oldest_revision", Long.toString(Math.max(versions.oldestRevision(), items.withheld)));
            if (items.next != 0) {
                json.writeStringField("cursor", Long.toString(items.next));
            }
        });
    }

    /** Writes versions until the page is full. */
    private static final class Items implements KeyVersions.Receiver {
        private final JsonGenerator json;
        private final ByteArrayOutputStream out;
        private final boolean marksErased;
        private int left;

        /** The revision of the erased version before which the list ends; 0 for none. */
        private long withheld;

        /** The revision of the first version after the page; 0 for none. */
        private long next;

        Items(JsonGenerator json, ByteArrayOutputStream out, int limit, boolean marksErased) {
            this.marksErased = marksErased;
            this.json = json;
            this.out = out;
            left = limit;
        }

        @Override
        public boolean take(Origin origin, @Nullable OldValue value) {
            if (!marksErased && value != null && value.isErased()) {
                withheld = origin.revision();
                return false;
            }
            if (left-- == 0 || out.size() >= MemoryPlan.ofProcess().pageBytes()) {
                next = origin.revision();
                return false;
            }
            try {
                EntryJson.write(json, origin, value);
                json.flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return true;
        }
    }
}
