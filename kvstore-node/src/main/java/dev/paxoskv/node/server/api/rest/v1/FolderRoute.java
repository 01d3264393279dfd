package dev.paxoskv.node.server.api.rest.v1;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.internal.wire.FolderPage;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.server.api.rest.request.Json;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Queries;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.browse.Folder;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.CompletionStage;

/** The list of keys with a delimiter. */
final class FolderRoute {
    private FolderRoute() {}

    /** Returns a page of the keys and folders directly below a prefix. */
    static CompletionStage<byte[]> list(Services services, RoutingContext http) {
        RequestTarget target = Queries.of(http, "delimiter", "prefix", "start", "limit", "cursor", "consistency");
        return services.keyValues()
                .folder(
                        context(http),
                        Queries.grouping(target),
                        Queries.start(target),
                        Queries.limit(target, 1000, 10_000),
                        target.consistency())
                .thenApply(folder -> Json.write(encode(folder)).getBytes(UTF_8));
    }

    private static FolderPage encode(Folder folder) {
        return new FolderPage(
                folder.revision(),
                folder.count(),
                folder.folders().stream()
                        .map(child -> new FolderPage.Child(Bytes.of(child.prefix()), child.count()))
                        .toList(),
                folder.keys().stream().map(FolderRoute::item).toList(),
                Queries.cursor(folder.next()));
    }

    private static FolderPage.Item item(Folder.Key key) {
        VersionInfo info = key.info();
        return new FolderPage.Item(
                Bytes.of(key.key()),
                info.valueBytes(),
                info.createRevision(),
                info.modRevision(),
                info.version(),
                Parameters.leaseOrNull(info.lease()));
    }
}
