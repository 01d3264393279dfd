package dev.paxoskv.node.api.rest.v1;

import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Measured;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.api.rest.request.Utf8;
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
import java.util.List;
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

    record Diff(
            long fromRevision,
            long revision,
            List<Item> items,
            @Nullable String cursor) {}

    record Item(
            String change,
            @Nullable String key,
            @Nullable String keyBase64,
            @Nullable State before,
            @Nullable State after) {}

    record State(
            @Nullable String value,
            @Nullable String valueBase64,
            long createRevision,
            long modRevision,
            long version,
            @Nullable String lease) {}

    /** Returns one page. */
    @GET
    @Measured("diff")
    public CompletionStage<Diff> diff(RoutingContext http) {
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

    private static Diff encode(Comparison comparison, Comparison.Page page) {
        return new Diff(
                comparison.older(),
                comparison.newer(),
                page.differences().stream().map(DiffResource::item).toList(),
                page.rest() == null ? null : RevertCursor.of(page.rest()));
    }

    private static Item item(Difference difference) {
        return new Item(
                difference.kind().name().toLowerCase(Locale.ROOT),
                Utf8.textOrNull(difference.key()),
                Utf8.base64OrNull(difference.key()),
                state(difference.before()),
                state(difference.after()));
    }

    private static @Nullable State state(@Nullable KeyValue entry) {
        return entry == null
                ? null
                : new State(
                        Utf8.textOrNull(entry.value()),
                        Utf8.base64OrNull(entry.value()),
                        entry.createRevision(),
                        entry.modRevision(),
                        entry.version(),
                        entry.lease() == 0 ? null : Parameters.hex(entry.lease()));
    }
}
