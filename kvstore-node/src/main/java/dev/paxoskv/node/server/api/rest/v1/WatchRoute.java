package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** {@code GET /api/v1/watch}: the changes of a key or of all keys with a prefix. A raw route, because it is a stream. */
public record WatchRoute(Services services) {
    private static final String KEY = "key";
    private static final String PREFIX = "prefix";
    private static final byte[] FIRST_KEY = {0};

    /** Starts the stream. */
    public void watch(Exchange exchange) {
        RequestTarget target = exchange.onlyReads()
                .target()
                .requireOnly(KEY, RequestTarget.KEY_BASE64, PREFIX, "from_revision", "prev");
        byte[] key = key(target);
        byte[] prefix = target.bytes(PREFIX);
        if ((key == null) == (prefix == null)) {
            throw Problem.invalid("give either key or prefix; an empty prefix means all keys");
        }
        boolean previous = target.flag("prev");
        long first = firstRevision(target, exchange.request().getHeader("Last-Event-ID"));
        LongFunction<WatchRequest> from = revision ->
                key == null ? ofPrefix(Objects.requireNonNull(prefix), revision) : WatchRequest.ofKey(key, revision);
        WatchRequest keys = from.apply(1);
        exchange.when(
                services.watching().admit(exchange.context(), keys.from(), keys.to(), first),
                revision -> new WatchSending(exchange, services)
                        .start(
                                from.apply(first == 0 ? revision + 1 : first)
                                        .withPrevious(previous)
                                        .inFragments(),
                                revision));
    }

    private static byte @Nullable [] key(RequestTarget target) {
        String encoded = target.text(RequestTarget.KEY_BASE64);
        byte[] key = encoded == null ? target.bytes(KEY) : Parameters.base64(RequestTarget.KEY_BASE64, encoded);
        if (key != null && key.length == 0) {
            throw Problem.invalid("key must not be empty");
        }
        return key == null ? null : Parameters.key(KEY, key);
    }

    private static WatchRequest ofPrefix(byte[] prefix, long revision) {
        byte[] from = prefix.length == 0 ? FIRST_KEY : Parameters.key(PREFIX, prefix);
        byte[] end = prefix.length == 0 ? FIRST_KEY : Keys.prefixEnd(prefix);
        return WatchRequest.ofKey(from, revision).withRangeEnd(end);
    }

    /**
     * Returns the first revision; 0 for the next one. A client that reconnects sends the id of the last event and its original
     * parameters.
     */
    private static long firstRevision(RequestTarget target, @Nullable String lastEventId) {
        return lastEventId == null || lastEventId.isEmpty()
                ? target.positive("from_revision", 0)
                : Parameters.positive("Last-Event-ID", lastEventId, 0) + 1;
    }
}
