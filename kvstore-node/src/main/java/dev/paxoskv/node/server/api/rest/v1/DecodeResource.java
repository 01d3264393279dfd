package dev.paxoskv.node.server.api.rest.v1;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.data.kubernetes.ObjectView;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.JsonBody;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.Queries;
import dev.paxoskv.node.server.api.rest.request.ResourceFilters;
import dev.paxoskv.node.server.service.Decoding;
import dev.paxoskv.node.server.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Shows values as Kubernetes objects. The client sends the values, so one route serves reads, histories and previews. */
@Singleton
@Path(ResourceFilters.DECODE)
public class DecodeResource {
    private final Decoding decoding;

    record Request(List<Encoded> items, boolean showSecrets) {}

    record Encoded(Bytes value) {}

    /** The answer, with one item for each value. */
    public record Decoded(List<Item> items) {}

    /** All fields are null for a value that is no Kubernetes object. */
    public record Item(
            @Nullable String yaml,
            @Nullable Boolean hidden,
            @Nullable String apiVersion,
            @Nullable String kind,
            @Nullable String namespace,
            @Nullable String name) {}

    DecodeResource(Services services) {
        decoding = services.decoding();
    }

    /** Decodes one value, or an older and a newer one. */
    @POST
    @Produces(MediaType.APPLICATION_JSON)
    @Measured("decode")
    public CompletionStage<Decoded> decode(RoutingContext http) {
        Queries.of(http);
        Request request = ResourceFilters.parseBody(
                http,
                body -> JsonBody.read(body, Request.class),
                parsed -> parsed.items().size());
        List<Encoded> items = request.items();
        if (items.isEmpty() || items.size() > 2) {
            throw Problem.invalid("invalid items: expected one or two values, got " + items.size());
        }
        return decoding.decode(
                Exchange.context(http),
                items.stream().map(item -> item.value().toByteArray()).toList(),
                request.showSecrets(),
                views -> new Decoded(views.stream().map(DecodeResource::encode).toList()));
    }

    private static Item encode(Optional<ObjectView> decoded) {
        if (decoded.isEmpty()) {
            return new Item(null, null, null, null, null, null);
        }
        ObjectView view = decoded.get();
        JsonNode tree = view.tree();
        return new Item(
                view.yaml(),
                view.hidesData(),
                tree.path("apiVersion").textValue(),
                tree.path("kind").textValue(),
                tree.at("/metadata/namespace").textValue(),
                tree.at("/metadata/name").textValue());
    }
}
