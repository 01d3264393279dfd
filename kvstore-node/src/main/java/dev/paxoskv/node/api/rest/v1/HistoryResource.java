package dev.paxoskv.node.api.rest.v1;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.HttpWorkers;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.ReadOptions;
import dev.paxoskv.node.api.rest.request.Recorded;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import io.vertx.core.http.HttpServerRequest;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The versions of a key, the newest first, page by page. */
@Singleton
@Path("/api/v1/history")
@Produces(MediaType.APPLICATION_JSON)
public class HistoryResource {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int DEFAULT_LIMIT = 100;

    /** A page that has reached this size takes no more versions. */
    private static final int ENOUGH_BYTES = 4 << 20;

    private final ClientStore service;
    private final HttpWorkers workers;
    private final Recorder histories;

    HistoryResource(ClientStore service, HttpWorkers workers, RequestMetrics metrics) {
        this.service = service;
        this.workers = workers;
        histories = metrics.recorder("rest", "history");
    }

    /** Returns one page. */
    @GET
    public CompletionStage<byte[]> history(@Context HttpServerRequest request) {
        return Recorded.by(histories, () -> {
            RequestTarget target = RequestTarget.of(request.uri());
            target.requireOnly(Set.of("key", KeyRoutes.KEY_PARAMETER, "limit", "cursor", "consistency"));
            byte[] key = key(target);
            long from = Parameters.positive("cursor", target.text("cursor"), Long.MAX_VALUE);
            long limit = Parameters.positive("limit", target.text("limit"), DEFAULT_LIMIT);
            if (limit > ListRequest.MAX_LIMIT) {
                throw new ProblemException(Problem.badRequest("invalid limit " + limit + ": expected at most "
                        + ListRequest.MAX_LIMIT + "; use the cursor of the response to read the next page"));
            }
            return service.read(ReadOptions.of(target).consistency())
                    .thenCompose(
                            view -> CompletableFuture.supplyAsync(() -> page(view, key, from, limit), workers::run))
                    .exceptionally(failure -> {
                        throw new ProblemException(Exchange.logged(Problem.ofRead(failure), failure));
                    });
        });
    }

    private static byte[] key(RequestTarget target) {
        byte[] text = target.bytes("key");
        String encoded = target.text(KeyRoutes.KEY_PARAMETER);
        if ((text == null) == (encoded == null)) {
            throw new ProblemException(
                    Problem.badRequest("expected the parameter key, or " + KeyRoutes.KEY_PARAMETER + " with base64"));
        }
        byte[] key = text == null ? Parameters.base64(KeyRoutes.KEY_PARAMETER, encoded) : text;
        if (key.length == 0) {
            throw new ProblemException(Problem.badRequest("the key must not be empty"));
        }
        return Parameters.key("the key", key);
    }

    private static byte[] page(ReadView view, byte[] key, long from, long limit) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ReadView.Hold _ = view.hold();
                JsonGenerator json = JSON.createGenerator(out)) {
            json.writeStartObject();
            json.writeStringField("revision", Long.toString(view.revision()));
            json.writeStringField("compact_revision", Long.toString(view.compactRevision()));
            json.writeArrayFieldStart("items");
            VersionCursor versions = view.history(key, from);
            long left = limit;
            boolean more = versions.next();
            for (; more && left > 0 && out.size() < ENOUGH_BYTES; more = versions.next()) {
                EntryJson.write(json, versions.version());
                json.flush();
                left--;
            }
            json.writeEndArray();
            if (more) {
                json.writeStringField("cursor", Long.toString(versions.info().modRevision()));
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }
}
