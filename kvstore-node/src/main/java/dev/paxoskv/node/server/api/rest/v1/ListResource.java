package dev.paxoskv.node.server.api.rest.v1;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.model.DeleteResult;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Json;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.OnceHeader;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.ProblemException;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.service.RangePage;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The keys of v1 as a collection: lists them in pages, and deletes ranges. */
@Singleton
@Path(KeyRoutes.COLLECTION)
@Produces(MediaType.APPLICATION_JSON)
public class ListResource {
    private final Services services;

    ListResource(Services services) {
        this.services = services;
    }

    /** Returns a page of keys, or their number. */
    @GET
    @Measured("list")
    public CompletionStage<byte[]> list(RoutingContext http) {
        RequestTarget target = Exchange.of(http).onlyReads().target();
        if (target.bytes("delimiter") != null) {
            return FolderRoute.list(services, http);
        }
        Range range = ListRequest.read(target);
        return RevisionResource.readAt(
                services,
                Exchange.of(http),
                range,
                read -> services.keyValues()
                        .page(context(http), read, target.consistency(), page -> encode(page, read)));
    }

    /** Writes a page while it is read, without records, because it ends at a size. */
    private static byte[] encode(RangePage page, Range range) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        return Json.object(out, json -> {
            json.writeStringField("revision", Long.toString(page.revision()));
            if (range.countOnly()) {
                json.writeNumberField("count", page.count());
                return;
            }
            json.writeArrayFieldStart("items");
            while (page.hasNext() && out.size() < MemoryPlan.ofProcess().pageBytes()) {
                for (KeyValue entry : page.next()) {
                    EntryJson.write(json, entry, range.keysOnly());
                }
                json.flush();
            }
            json.writeEndArray();
            Optional<byte[]> next = page.continuation();
            if (next.isPresent()) {
                json.writeStringField(
                        "cursor", new ListCursor(page.revision(), next.get(), range.rangeEnd()).encoded());
            }
        });
    }

    /** Deletes a range in one revision. */
    @DELETE
    @Measured("delete_range")
    public CompletionStage<DeleteResult> delete(RoutingContext http) {
        RequestTarget target = Exchange.of(http).target();
        OnceHeader.read(Exchange.of(http), target);
        DeleteRange delete = ListRequest.delete(target);
        long seen = target.positive(ListRequest.IF_NONE_CREATED_AFTER, 0);
        CompletionStage<Reply> deleted =
                seen == 0 ? services.keyValues().write(context(http), delete) : deleteIfSeen(http, delete, seen);
        return deleted.thenApply(reply -> new DeleteResult(((DeleteReply) reply).deleted(), reply.revision()));
    }

    /** Fails if the range has a key that did not exist at the revision that the client has seen. */
    private CompletionStage<Reply> deleteIfSeen(RoutingContext http, DeleteRange delete, long seen) {
        Compare allSeen = Compare.number(delete.key(), Compare.Target.CREATE_REVISION, Compare.Result.LESS, seen + 1)
                .withRangeEnd(delete.rangeEnd());
        Txn txn = new Txn(List.of(allSeen), List.of(delete), List.of());
        return services.keyValues().txn(context(http), txn, Consistency.LINEARIZABLE, reply -> {
            if (!reply.succeeded()) {
                throw new ProblemException(Problem.preconditionFailed(
                        "no key was deleted, because the range has a key that was created after revision " + seen));
            }
            return reply.responses().getFirst();
        });
    }
}
