package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Entry;
import java.net.URI;
import java.util.Map;
import java.util.Set;

/** The response of an endpoint, with any status. */
public record Answer(URI endpoint, int status, Map<String, String> headers, byte[] body) {
    static final String FOREIGN = "did not respond like a PaxosKV node; check the address";

    /** Each JSON answer that the public API reads has one of these fields, in all releases. */
    private static final Set<String> MARKS = Set.of(
            "revision", "auth_revision", "config_epoch", "ttl", "reverted", "quotas", "users", "roles", "permissions");

    public boolean isSuccess() {
        return status >= 200 && status < 300;
    }

    /** Whether this success is not that of a node, but for example the login page of a proxy. */
    boolean isForeignSuccess() {
        return isSuccess() && header("X-KV-Revision").isEmpty() && !Wire.hasAnyField(body, MARKS);
    }

    /** Returns the body as a record; fails with the name of the endpoint if it is none. */
    public <T> T as(Class<T> type) {
        try {
            return Wire.read(body, type);
        } catch (IllegalArgumentException e) {
            throw foreign(e);
        }
    }

    /** Returns the value of a header that each node sends with this response. */
    public long number(String name) {
        return parse(header(name));
    }

    /** Returns the response to a read of one key. A proxy that compresses it makes its entity tag weak. */
    public Entry entry(Bytes key) {
        return new Entry(
                key,
                Bytes.of(body),
                number("X-KV-Create-Revision"),
                parse(modRevision().replace("W/", "")),
                number("X-KV-Version"),
                headers.get("X-KV-Lease"));
    }

    private long parse(String number) {
        try {
            return Long.parseLong(number);
        } catch (NumberFormatException e) {
            throw foreign(e);
        }
    }

    private PaxosKvException foreign(Throwable cause) {
        return new PaxosKvException(endpoint + " " + FOREIGN, status, "", cause);
    }

    /** Whether a node has sent this error: all errors of nodes are problem details. A proxy sends others. */
    public boolean isProblem() {
        return header("Content-Type").startsWith("application/problem+json");
    }

    /** Returns the value of a header, or the empty string if the node did not send it. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Returns the revision of the key's last write: the entity tag without its quotes. */
    public String modRevision() {
        return header("ETag").replace("\"", "");
    }
}
