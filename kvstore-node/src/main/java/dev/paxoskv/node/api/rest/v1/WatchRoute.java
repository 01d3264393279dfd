package dev.paxoskv.node.api.rest.v1;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.watch.WatchRequest;
import dev.paxoskv.node.watch.Watches;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code GET /api/v1/watch}: the changes of a key or of all keys with a prefix, as Server-Sent Events. */
@Singleton
public final class WatchRoute {
    public static final String PATH = "/api/v1/watch";

    private static final String KEY = "key";
    private static final String KEY_BASE64 = "key_base64";
    private static final String PREFIX = "prefix";
    private static final Set<String> PARAMETERS = Set.of(KEY, KEY_BASE64, PREFIX, "from_revision", "prev");
    private static final byte[] FIRST_KEY = {0};

    private final Watches watches;
    private final ClientStore service;
    private final Recorder recorder;

    WatchRoute(Watches watches, ClientStore service, RequestMetrics metrics) {
        this.watches = watches;
        this.service = service;
        recorder = metrics.recorder("rest", "watch");
    }

    /** Serves a request to watch. */
    public void handle(RoutingContext routing) {
        Exchange exchange = new Exchange(routing, recorder);
        HttpMethod method = routing.request().method();
        if (method.equals(HttpMethod.GET)) {
            exchange.attempt(() -> watch(exchange), failure -> fail(exchange, failure));
        } else {
            exchange.response().putHeader(HttpHeaderNames.ALLOW, "GET");
            exchange.end(Problem.methodNotAllowed(method.name(), "GET"), service.status());
        }
    }

    private void watch(Exchange exchange) {
        RequestTarget target = RequestTarget.of(exchange.request().uri());
        target.requireOnly(PARAMETERS);
        byte[] key = key(target);
        byte[] prefix = target.bytes(PREFIX);
        if ((key == null) == (prefix == null)) {
            throw new ProblemException(Problem.badRequest("give either key or prefix; an empty prefix means all keys"));
        }
        boolean previous = Parameters.flag("prev", target.text("prev"));
        long first = firstRevision(target, exchange.request().getHeader("Last-Event-ID"));
        exchange.when(
                service.read(Consistency.STALE),
                view -> {
                    long revision = revision(view, first);
                    WatchRequest request = key == null
                            ? ofPrefix(prefix == null ? FIRST_KEY : prefix, revision, previous)
                            : new WatchRequest(key, Keys.successor(key), revision, true, true, previous, true);
                    view.authorization().requireRead(request.from(), request.to());
                    new WatchSending(exchange, watches, service, request).start(view.revision());
                },
                failure -> fail(exchange, failure));
    }

    private static byte @Nullable [] key(RequestTarget target) {
        String encoded = target.text(KEY_BASE64);
        byte[] key = encoded == null ? target.bytes(KEY) : Parameters.base64(KEY_BASE64, encoded);
        if (key != null && key.length == 0) {
            throw new ProblemException(Problem.badRequest("key must not be empty"));
        }
        return key == null ? null : Parameters.key(KEY, key);
    }

    private static WatchRequest ofPrefix(byte[] prefix, long revision, boolean previous) {
        byte[] from = prefix.length == 0 ? FIRST_KEY : Parameters.key(PREFIX, prefix);
        byte[] end = prefix.length == 0 ? FIRST_KEY : Keys.prefixEnd(prefix);
        return new WatchRequest(from, null, revision, true, true, previous, true).withRangeEnd(end);
    }

    /**
     * Returns the revision to resume after; 0 for none. A client that reconnects sends the id of the last event and its
     * original parameters.
     */
    private static long firstRevision(RequestTarget target, @Nullable String lastEventId) {
        return lastEventId == null || lastEventId.isEmpty()
                ? Parameters.positive("from_revision", target.text("from_revision"), 0)
                : Parameters.positive("Last-Event-ID", lastEventId, 0) + 1;
    }

    private static long revision(ReadView view, long first) {
        if (first != 0 && first < view.compactRevision()) {
            throw new ProblemException(Problem.of(new Reply.Failure(ErrorCode.COMPACTED, view.revision())));
        }
        return first == 0 ? view.revision() + 1 : first;
    }

    private void fail(Exchange exchange, Throwable failure) {
        exchange.end(Exchange.logged(Problem.ofRead(failure), failure), service.status());
    }
}
