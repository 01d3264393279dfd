package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.ChangePage;
import dev.paxoskv.client.model.RevisionInfo;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.Histories;
import dev.paxoskv.node.server.service.PointsInTime;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.undo.ChangeList;
import dev.paxoskv.node.undo.Origin;
import dev.paxoskv.node.undo.Selection;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The changes of some keys in a period, the oldest first, page by page. */
@Singleton
@Path("/api/v1/changes")
@Produces(MediaType.APPLICATION_JSON)
public class ChangesResource {
    private final Histories histories;

    ChangesResource(Services services) {
        histories = services.histories();
    }

    /** Returns one page. */
    @GET
    @Measured("changes")
    public CompletionStage<ChangePage> changes(RoutingContext http) {
        Exchange exchange = Exchange.of(http).onlyReads();
        RequestTarget target =
                exchange.target().requireOnly("prefix", "key", "from", "to", "author", "by_author", "limit", "cursor");
        int limit = ListRequest.limit(target, ListRequest.DEFAULT_LIMIT, ListRequest.MAX_LIMIT);
        boolean byAuthor = target.flag("by_author");
        return list(exchange, target)
                .thenCompose(list -> byAuthor
                        ? histories
                                .tally(exchange.context(), list)
                                .thenApply(page -> page(list, List.of(), page.items(), page.rest()))
                        : histories
                                .page(exchange.context(), list, limit)
                                .thenApply(page -> page(list, page.items(), List.of(), page.rest())));
    }

    private CompletableFuture<ChangeList> list(Exchange exchange, RequestTarget target) {
        String cursor = target.text("cursor");
        return cursor != null
                ? CompletableFuture.completedFuture(RevertCursor.changes(cursor))
                : histories.changes(
                        exchange.context(),
                        RevertParameters.selection(target, Selection.ALL),
                        point("from", target),
                        point("to", target));
    }

    private static @Nullable PointInTime point(String name, RequestTarget target) {
        return target.text(name) == null ? null : RevisionResource.point(name, target);
    }

    private static ChangePage page(
            ChangeList list, List<ChangeList.Item> changes, List<ChangeList.Tally> tallies, @Nullable ChangeList rest) {
        return new ChangePage(
                list.revision() - 1,
                list.selection().lastUndone(),
                changes.stream()
                        .map(each -> new ChangePage.Item(
                                each.isDeletion() ? "delete" : "put", Bytes.of(each.key()), origin(each.origin())))
                        .toList(),
                tallies.stream()
                        .map(each -> new ChangePage.Tally(
                                each.puts(), each.deletions(), origin(each.first()), origin(each.last())))
                        .toList(),
                rest == null ? null : RevertCursor.of(rest));
    }

    static RevisionInfo origin(Origin origin) {
        Author author = origin.author();
        return new RevisionInfo(
                origin.revision(),
                PointsInTime.timeOf(origin),
                author.user(),
                author.leaseExpired() ? Boolean.TRUE : null,
                author.isHidden() ? Boolean.TRUE : null);
    }
}
