package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.node.server.browse.Grouping;
import io.vertx.ext.web.RoutingContext;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Parses the parameters that folders, search, locks and usage share. */
public final class Queries {
    private static final int MAX_DELIMITER_BYTES = 16;

    private Queries() {}

    /** Returns the parameters of a request that changes nothing, and rejects unknown ones. */
    public static RequestTarget of(RoutingContext http, String... allowed) {
        return Exchange.of(http).onlyReads().target().requireOnly(allowed);
    }

    public static int limit(RequestTarget target, int otherwise, int most) {
        long limit = target.positive("limit", otherwise);
        if (limit > most) {
            throw Problem.invalid("limit must be at most " + most + ", got " + limit);
        }
        return (int) limit;
    }

    public static Grouping grouping(RequestTarget target) {
        byte[] delimiter = Objects.requireNonNullElse(target.bytes("delimiter"), new byte[] {'/'});
        if (delimiter.length == 0 || delimiter.length > MAX_DELIMITER_BYTES) {
            throw Problem.invalid("delimiter must have 1 to " + MAX_DELIMITER_BYTES + " bytes, such as /");
        }
        return new Grouping(target.key("prefix"), delimiter);
    }

    /** The first key of a page. */
    public static byte[] start(RequestTarget target) {
        String cursor = target.text("cursor");
        return cursor == null ? target.key("start") : Parameters.base64("cursor", cursor);
    }

    public static @Nullable String cursor(byte @Nullable [] next) {
        return next == null ? null : Base64.getUrlEncoder().withoutPadding().encodeToString(next);
    }
}
