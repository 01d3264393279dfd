package dev.paxoskv.node.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.ExitCode;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Paths and queries of REST v1. */
public final class RestPaths {
    public static final String CLUSTER = "/api/v1/cluster";
    public static final String LEADER = CLUSTER + "/leader";
    public static final String MEMBERS = CLUSTER + "/members";
    public static final String LEASES = "/api/v1/leases";
    public static final String ADMIN_STATUS = "/api/v1/admin/status";
    public static final String TXN = "/api/v1/txn";
    public static final String WATCH = "/api/v1/watch";
    public static final String REVISION = "/api/v1/revision";
    public static final String HISTORY = "/api/v1/history";
    public static final String COMPACTIONS = "/api/v1/admin/compactions";
    private static final String KV = "/api/v1/kv";

    private RestPaths() {}

    /** Returns the path of a key. Slashes are escaped too, so that proxies do not normalize the path. */
    public static String ofKey(String key) {
        if (key.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "the key must not be empty");
        }
        return KV + "/" + escape(key);
    }

    public static String ofLock(String name) {
        return "/api/v1/locks/" + escape(name);
    }

    /** Returns the query that pins a change to an epoch. */
    public static String expectedEpoch(String epoch) {
        return new Query().with("expected_epoch", epoch).toString();
    }

    public static String ofRange() {
        return KV;
    }

    /** Encodes every byte except RFC 3986's unreserved characters as {@code %XX}. */
    public static String escape(String text) {
        return URLEncoder.encode(text, UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    /** Returns a query string of the parameters that have a value. */
    public static final class Query {
        private final List<String> parts = new ArrayList<>();

        public Query with(String name, @Nullable Object value) {
            if (value != null) {
                parts.add(name + "=" + escape(value.toString()));
            }
            return this;
        }

        @Override
        public String toString() {
            return parts.isEmpty() ? "" : "?" + String.join("&", parts);
        }
    }
}
