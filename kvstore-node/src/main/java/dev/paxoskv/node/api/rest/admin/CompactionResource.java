package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.JsonFields;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.Recorded;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.CompactReply;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

/** Compaction: deletes the history below a revision. */
@Singleton
@Path("/api/v1/admin/compactions")
@Produces(MediaType.APPLICATION_JSON)
public class CompactionResource {
    private final ClientStore service;
    private final Recorder compactions;

    CompactionResource(ClientStore service, RequestMetrics metrics) {
        this.service = service;
        compactions = metrics.recorder("rest", "compact");
    }

    /** Compacts the store. The space is freed later, in the background. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<JsonObject> compact(byte[] body) {
        return Recorded.by(compactions, () -> {
            long revision = JsonFields.of(body, "revision").number("revision");
            return service.write(new Compact(revision)).thenApply(reply -> answer(revision, reply));
        });
    }

    private static JsonObject answer(long revision, Reply reply) {
        return switch (reply) {
            case CompactReply done ->
                new JsonObject()
                        .put("compact_revision", Long.toString(revision))
                        .put("revision", Long.toString(done.revision()));
            case Reply.Failure failure -> throw new ProblemException(Problem.of(failure));
            default -> throw new IllegalStateException("unexpected reply to a compaction: " + reply);
        };
    }
}
