package dev.paxoskv.node.api.rest.v1;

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
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The keys of v1 as a collection: lists them in pages, and deletes ranges. */
@Singleton
@Path(KeyRoutes.COLLECTION)
@Produces(MediaType.APPLICATION_JSON)
public class ListResource {

    private final ClientStore service;
    private final HttpWorkers workers;
    private final Recorder lists;
    private final Recorder deletions;

    ListResource(ClientStore service, HttpWorkers workers, RequestMetrics metrics) {
        this.service = service;
        this.workers = workers;
        lists = metrics.recorder("rest", "list");
        deletions = metrics.recorder("rest", "delete_range");
    }

    /** Returns a page of keys, or their number. */
    @GET
    public CompletionStage<byte[]> list(@Context HttpServerRequest request) {
        return Recorded.by(lists, () -> {
            RequestTarget target = RequestTarget.of(request.uri());
            ListRequest list = ListRequest.read(target);
            return service.read(ReadOptions.of(target).consistency())
                    .thenCompose(view -> page(view, list))
                    .exceptionally(failure -> {
                        throw new ProblemException(Exchange.logged(Problem.ofRead(failure), failure));
                    });
        });
    }

    private CompletableFuture<byte[]> page(ReadView view, ListRequest list) {
        return CompletableFuture.supplyAsync(() -> ListPage.of(view, list), workers::run);
    }

    /** Deletes a range in one revision. */
    @DELETE
    public CompletionStage<JsonObject> delete(@Context HttpServerRequest request) {
        return Recorded.by(deletions, () -> {
            ListRequest range = ListRequest.delete(RequestTarget.of(request.uri()));
            return service.write(new DeleteRange(range.from(), range.rangeEnd(), false))
                    .thenApply(ListResource::deleted);
        });
    }

    private static JsonObject deleted(Reply reply) {
        return switch (reply) {
            case DeleteReply delete ->
                new JsonObject().put("deleted", delete.deleted()).put("revision", Long.toString(delete.revision()));
            case Reply.Failure failure -> throw new ProblemException(Problem.of(failure));
            case Reply other -> throw new IllegalStateException("unexpected reply to a deletion: " + other);
        };
    }
}
