package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.HttpWorkers;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.ReadOptions;
import dev.paxoskv.node.api.rest.request.Recorded;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Reply;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A hash over all data that can be read at a revision, to compare nodes. Reads the whole store. */
@Singleton
@Path("/api/v1/admin/hash")
@Produces(MediaType.APPLICATION_JSON)
public class HashResource {
    private final ClientStore service;

    /** A hash must not delay other reads. */
    private final HttpWorkers workers = new HttpWorkers("http-hash-", 1);

    private final Recorder hashes;

    HashResource(ClientStore service, RequestMetrics metrics) {
        this.service = service;
        hashes = metrics.recorder("rest", "hash");
    }

    /** Returns the hash at a revision; by default at the current one. */
    @GET
    public CompletionStage<JsonObject> hash(@Context HttpServerRequest request) {
        return Recorded.by(hashes, () -> {
            ReadOptions options = ReadOptions.of(RequestTarget.of(request.uri()));
            HttpServerResponse response = request.response();
            return service.read(options.consistency())
                    .thenCompose(view ->
                            CompletableFuture.supplyAsync(() -> hash(view, options.revision(), response), workers::run))
                    .exceptionally(failure -> {
                        throw new ProblemException(Exchange.logged(Problem.ofRead(failure), failure));
                    });
        });
    }

    private JsonObject hash(ReadView view, long asked, HttpServerResponse response) {
        long revision = asked == 0 ? view.revision() : asked;
        if (revision > view.revision()) {
            throw rejection(ErrorCode.FUTURE_REVISION, view);
        }
        if (revision < view.compactRevision()) {
            throw rejection(ErrorCode.COMPACTED, view);
        }
        return new JsonObject()
                .put("hash", String.format("%016x", view.hash(revision, () -> requireClient(response))))
                .put("revision", Long.toString(revision))
                .put("compact_revision", Long.toString(view.compactRevision()))
                .put("member_id", service.status().member().toString());
    }

    private static void requireClient(HttpServerResponse response) {
        if (response.closed()) {
            throw new ProblemException(Problem.badRequest("the client has disconnected"));
        }
    }

    @PreDestroy
    void stop() {
        workers.stop();
    }

    private static ProblemException rejection(ErrorCode code, ReadView view) {
        return new ProblemException(Problem.of(new Reply.Failure(code, view.revision())));
    }
}
