package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.DiffPage;
import dev.paxoskv.client.model.DiffPage.Item;
import dev.paxoskv.client.model.DiffPage.State;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.Reverts;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.undo.Comparison;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.PagedRevert;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Locale;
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
    public CompletionStage<DiffPage> diff(RoutingContext http) {
        Exchange exchange = Exchange.of(http).onlyReads();
        RequestTarget target = exchange.target()
                .requireOnly(
                        "prefix",
                        "key",
                        "only_deleted",
                        "undo",
                        "author",
                        "include_leased",
                        "from",
                        "to",
                        "limit",
                        "cursor");
        int limit = ListRequest.limit(target, Reverts.MAX_KEYS, Reverts.MAX_KEYS);
        boolean marksErased = ErasedHeader.isSent(http);
        return comparison(exchange, target)
                .thenCompose(rest ->
                        reverts.diff(exchange.context(), rest.plan(), limit, page -> encode(rest, page, marksErased)));
    }

    private CompletableFuture<PagedRevert> comparison(Exchange exchange, RequestTarget target) {
        String cursor = target.text("cursor");
        if (cursor != null) {
            return CompletableFuture.completedFuture(RevertCursor.diff(cursor));
        }
        PointInTime to = target.text("to") == null ? null : RevisionResource.point("to", target);
        return RevertParameters.plan(reverts, exchange, "from", to);
    }

    private static DiffPage encode(PagedRevert revert, Comparison.Page page, boolean marksErased) {
        if (!marksErased && page.differences().stream().anyMatch(Difference::isErased)) {
            throw ErasedHeader.missing();
        }
        PagedRevert rest = revert.previewed(page);
        return new DiffPage(
                revert.plan().older(),
                revert.plan().newer(),
                page.differences().stream()
                        .map(each -> item(each, revert.includeLeased()))
                        .toList(),
                page.rest() == null ? null : RevertCursor.ofDiff(rest),
                page.rest() == null ? Boolean.valueOf(rest.isAtomic()) : null);
    }

    private static Item item(Difference difference, boolean includeLeased) {
        return new Item(
                difference.kind().name().toLowerCase(Locale.ROOT),
                difference.action(includeLeased).text(),
                Bytes.of(difference.key()),
                state(difference.before()),
                state(difference.after()),
                ChangesResource.origin(difference.origin()));
    }

    private static @Nullable State state(@Nullable KeyValue entry) {
        return entry == null
                ? null
                : new State(
                        Bytes.of(entry.value()),
                        entry.createRevision(),
                        entry.modRevision(),
                        entry.version(),
                        Parameters.leaseOrNull(entry.lease()));
    }
}
