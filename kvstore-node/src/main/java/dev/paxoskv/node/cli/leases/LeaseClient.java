package dev.paxoskv.node.cli.leases;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestPaths;
import java.time.Duration;
import java.util.Map;

/** Leases over REST. Used by one thread. */
final class LeaseClient implements AutoCloseable {
    private static final byte[] NO_BODY = {};

    private final RestClient client;

    LeaseClient(EndpointOptions endpoints) {
        client = endpoints.connect();
    }

    /** Creates a client for a lease with this TTL. It tries the next endpoint long before the lease expires. */
    LeaseClient(EndpointOptions endpoints, Duration ttl) {
        client = endpoints.connect(ttl.dividedBy(3));
    }

    JsonNode grant(long ttl) {
        byte[] body = Json.bytes(Json.object().put("ttl", Long.toString(ttl)));
        return Json.objectOf(client.write("POST", RestPaths.LEASES, body, RestClient.JSON));
    }

    JsonNode list() {
        return Json.objectOf(client.read(RestPaths.LEASES));
    }

    JsonNode find(String id) {
        return Json.objectOf(client.read(path(id)));
    }

    /** Renews a lease; returns its TTL in seconds. */
    long renew(String id) {
        return Json.objectOf(RestClient.successOf(client.repeat("POST", path(id) + "/keepalive", NO_BODY, Map.of())))
                .path("ttl")
                .asLong();
    }

    void revoke(String id) {
        client.write("DELETE", path(id), NO_BODY, Map.of());
    }

    private static String path(String id) {
        return RestPaths.LEASES + "/" + RestPaths.escape(id);
    }

    @Override
    public void close() {
        client.close();
    }
}
