package dev.paxoskv.node.api.rest.insight;

import static dev.paxoskv.node.api.rest.request.Exchange.context;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.node.api.rest.request.Json;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.browse.Folder;
import dev.paxoskv.node.service.Services;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The list of keys with a delimiter. */
public final class FolderRoute {
    private FolderRoute() {}

    record Page(
            long revision,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) long count,
            List<Child> folders,
            List<Item> items,
            @Nullable String cursor) {
        Page(Folder folder) {
            this(
                    folder.revision(),
                    folder.count(),
                    folder.folders().stream()
                            .map(child -> new Child(new KeysJson.Prefix(child.prefix()), child.count()))
                            .toList(),
                    folder.keys().stream().map(Item::new).toList(),
                    Queries.cursor(folder.next()));
        }
    }

    record Child(
            @JsonUnwrapped KeysJson.Prefix prefix,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) long count) {}

    record Item(
            @JsonUnwrapped KeysJson.Key key,
            int size,
            long createRevision,
            long modRevision,
            long version,
            @Nullable String lease) {
        Item(Folder.Key key) {
            VersionInfo info = key.info();
            this(
                    new KeysJson.Key(key.key()),
                    info.valueBytes(),
                    info.createRevision(),
                    info.modRevision(),
                    info.version(),
                    info.lease() == 0 ? null : Parameters.hex(info.lease()));
        }
    }

    /** Returns a page of the keys and folders directly below a prefix. */
    public static CompletionStage<byte[]> list(Services services, RoutingContext http) {
        RequestTarget target = Queries.of(http, "delimiter", "prefix", "start", "limit", "cursor", "consistency");
        return services.browsing()
                .folder(
                        context(http),
                        Queries.grouping(target),
                        Queries.start(target),
                        Queries.limit(target, 1000, 10_000),
                        target.consistency())
                .thenApply(folder -> Json.write(new Page(folder)).getBytes(UTF_8));
    }
}
