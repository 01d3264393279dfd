package dev.paxoskv.node.server.api.rest.v1;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Json;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.KeyValues;
import dev.paxoskv.node.server.service.PointsInTime;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletionStage;

/** The versions of a key, the newest first, page by page. */
@Singleton
@Path("/api/v1/history")
@Produces(MediaType.APPLICATION_JSON)
public class HistoryResource {
    private static final int DEFAULT_LIMIT = 100;

    private final KeyValues keyValues;

    HistoryResource(Services services) {
        keyValues = services.keyValues();
    }

    /** Returns one page. */
    @GET
    @Measured("history")
    public CompletionStage<byte[]> history(RoutingContext http) {
        RequestTarget target = Exchange.of(http).onlyReads().target();
        byte[] key = key(target.requireOnly("key", RequestTarget.KEY_BASE64, "limit", "cursor", "consistency"));
        long from = target.positive("cursor", Long.MAX_VALUE);
        long limit = target.positive("limit", DEFAULT_LIMIT);
        if (limit > ListRequest.MAX_LIMIT) {
            throw Problem.invalid("invalid limit " + limit + ": expected at most " + ListRequest.MAX_LIMIT
                    + "; use the cursor of the response to read the next page");
        }
        return keyValues.history(context(http), key, from, target.consistency(), history -> page(history, limit));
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

    private static byte[] page(KeyValues.History history, long limit) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        return Json.object(out, json -> {
            json.writeStringField("revision", Long.toString(history.revision()));
            json.writeStringField("compact_revision", Long.toString(history.compactRevision()));
            json.writeArrayFieldStart("items");
            VersionCursor versions = history.versions();
            boolean more = versions.next();
            for (long left = limit;
                    more && left > 0 && out.size() < MemoryPlan.ofProcess().pageBytes();
                    left--) {
                EntryJson.write(
                        json,
                        versions.version(),
                        PointsInTime.timeOf(history.times(), versions.info().modRevision()),
                        history.authors().apply(versions.info().modRevision()));
                json.flush();
                more = versions.next();
            }
            json.writeEndArray();
            if (more) {
                json.writeStringField("cursor", Long.toString(versions.info().modRevision()));
            }
        });
    }
}
