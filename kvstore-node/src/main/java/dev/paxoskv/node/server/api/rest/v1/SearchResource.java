package dev.paxoskv.node.server.api.rest.v1;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.SearchPage;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.Queries;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.browse.Search;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Finds a text in keys or values. */
@Singleton
@Path("/api/v1/search")
@Produces(MediaType.APPLICATION_JSON)
@Measured("search")
public class SearchResource {
    private final Services services;

    SearchResource(Services services) {
        this.services = services;
    }

    /** Searches the next part of the keys. */
    @GET
    public CompletionStage<SearchPage> search(RoutingContext http) {
        RequestTarget target = Queries.of(http, "q", "prefix", "in", "ignore_case", "limit", "cursor", "consistency");
        Search search = new Search(text(target.bytes("q")), in(target.text("in")), target.flag("ignore_case"));
        return services.keyValues()
                .search(
                        context(http),
                        search,
                        target.key("prefix"),
                        Queries.start(target),
                        Queries.limit(target, 100, 1000),
                        target.consistency())
                .thenApply(page -> new SearchPage(
                        page.revision(),
                        page.examined(),
                        page.matches().stream().map(SearchResource::encode).toList(),
                        Queries.cursor(page.next())));
    }

    private static SearchPage.Match encode(Search.Match match) {
        VersionInfo info = match.key().info();
        return new SearchPage.Match(
                Bytes.of(match.key().key()),
                info.valueBytes(),
                info.createRevision(),
                info.modRevision(),
                info.version(),
                Parameters.leaseOrNull(info.lease()),
                match.excerpt());
    }

    private static byte[] text(byte @Nullable [] text) {
        if (text == null || text.length == 0 || text.length > Search.MAX_TEXT_BYTES) {
            throw Problem.invalid("the text to find (q) must have 1 to " + Search.MAX_TEXT_BYTES + " bytes");
        }
        return text;
    }

    private static Search.In in(@Nullable String text) {
        return switch (text) {
            case null -> Search.In.KEYS;
            case "keys" -> Search.In.KEYS;
            case "values" -> Search.In.VALUES;
            case "both" -> Search.In.BOTH;
            default -> throw Problem.invalid("in must be 'keys', 'values' or 'both', got '" + text + "'");
        };
    }
}
