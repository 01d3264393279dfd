package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.RevertResult;
import dev.paxoskv.client.model.RevertResult.Left;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.Reverts;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.undo.PagedRevert;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Undoes the differences that {@link DiffResource} has shown, part by part. */
@Singleton
@Path("/api/v1/revert")
@Produces(MediaType.APPLICATION_JSON)
public class RevertResource {

    private final Reverts reverts;

    RevertResource(Services services) {
        reverts = services.reverts();
    }

    /** Executes one part. */
    @POST
    @Measured("revert")
    public CompletionStage<RevertResult> revert(RoutingContext http) {
        Exchange exchange = Exchange.of(http);
        return start(exchange)
                .thenCompose(revert -> reverts.revert(exchange.context(), revert))
                .thenApply(RevertResource::encode);
    }

    private CompletableFuture<PagedRevert> start(Exchange exchange) {
        RequestTarget target = exchange.target()
                .requireOnly(
                        "prefix",
                        "key",
                        "only_deleted",
                        "undo",
                        "author",
                        "to",
                        "plan_revision",
                        "include_leased",
                        "cursor");
        String cursor = target.text("cursor");
        if (cursor != null) {
            return CompletableFuture.completedFuture(RevertCursor.revert(cursor));
        }
        boolean undo = target.text("undo") != null;
        if (!undo && target.text("author") == null && target.bytes("prefix") == null && target.bytes("key") == null) {
            throw Problem.invalid("the parameter prefix is missing; an empty one reverts all keys");
        }
        long seen = target.positive("plan_revision", 0);
        if (seen == 0 && !undo) {
            throw Problem.invalid("the parameter plan_revision is missing: give the revision of GET /api/v1/diff."
                    + " Keys that changed after it are left alone");
        }
        return RevertParameters.plan(reverts, exchange, "to", seen == 0 ? null : new PointInTime.Revision(seen));
    }

    private static RevertResult encode(PagedRevert.Result result) {
        List<Left> left = result.left().stream()
                .map(each -> new Left(Bytes.of(each.key()), each.reason().name().toLowerCase(Locale.ROOT)))
                .toList();
        PagedRevert rest = result.rest();
        return new RevertResult(result.reverted(), result.skipped(), left, rest == null ? null : RevertCursor.of(rest));
    }
}
