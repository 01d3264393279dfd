package dev.paxoskv.node.api.rest.v1;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Json;
import dev.paxoskv.node.api.rest.request.Measured;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.revert.Comparison;
import dev.paxoskv.node.revert.Difference;
import dev.paxoskv.node.service.Reverts;
import dev.paxoskv.node.service.Services;
import dev.paxoskv.node.statemachine.command.KeyValue;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The keys of a prefix that differ between two points in time, page by page. */
@Singleton
@Path("/api/v1/diff")
@Produces(MediaType.APPLICATION_JSON)
public class DiffResource {

    private final Reverts reverts;

    DiffResource(Services services) {
        reverts = services.reverts();
    }

    /** Returns one page. */
    @GET
    @Measured("diff")
    public CompletionStage<byte[]> diff(RoutingContext http) {
        Exchange exchange = Exchange.of(http).onlyReads();
        RequestTarget target = exchange.target().requireOnly("prefix", "from", "to", "limit", "cursor");
        long limit = target.positive("limit", Reverts.MAX_KEYS);
        if (limit > Reverts.MAX_KEYS) {
            throw Problem.invalid("invalid limit " + limit + ": expected at most " + Reverts.MAX_KEYS
                    + "; use the cursor of the response to read the next page");
        }
        return comparison(exchange, target)
                .thenCompose(rest -> reverts.diff(exchange.context(), rest, (int) limit, page -> encode(rest, page)));
    }

    private CompletableFuture<Comparison> comparison(Exchange exchange, RequestTarget target) {
        String cursor = target.text("cursor");
        if (cursor != null) {
            return CompletableFuture.completedFuture(RevertCursor.diff(cursor));
        }
        byte[] prefix = Parameters.key("the prefix", Objects.requireNonNullElse(target.bytes("prefix"), new byte[0]));
        PointInTime from = RevisionResource.point("from", target);
        PointInTime to = target.text("to") == null ? null : RevisionResource.point("to", target);
        return reverts.compare(exchange.context(), prefix, from, to);
    }

    private static byte[] encode(Comparison comparison, Comparison.Page page) {
        return Json.object(new ByteArrayOutputStream(), json -> {
            json.writeStringField("from_revision", Long.toString(comparison.older()));
            json.writeStringField("revision", Long.toString(comparison.newer()));
            json.writeArrayFieldStart("items");
            for (Difference difference : page.differences()) {
                json.writeStartObject();
                json.writeStringField("change", difference.kind().name().toLowerCase(Locale.ROOT));
                EntryJson.writeBytes(json, "key", difference.key());
                write(json, "before", difference.before());
                write(json, "after", difference.after());
                json.writeEndObject();
            }
            json.writeEndArray();
            if (page.rest() != null) {
                json.writeStringField("cursor", RevertCursor.of(page.rest()));
            }
        });
    }

    private static void write(JsonGenerator json, String name, @Nullable KeyValue state) throws IOException {
        if (state != null) {
            json.writeObjectFieldStart(name);
            EntryJson.writeBytes(json, "value", state.value());
            EntryJson.writeRevisions(json, state.createRevision(), state.modRevision(), state.version(), state.lease());
            json.writeEndObject();
        }
    }
}
