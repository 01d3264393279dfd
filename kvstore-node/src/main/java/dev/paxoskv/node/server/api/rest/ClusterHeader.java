package dev.paxoskv.node.server.api.rest;

import dev.paxoskv.node.server.service.Services;
import io.vertx.ext.web.RoutingContext;

/** Lets a client learn the id of its cluster, and keep its requests from a node of another one. */
record ClusterHeader(Services services) {
    private static final String NAME = "X-KV-Cluster-Id";

    /** Returns whether a request is meant for this cluster. A node without a cluster explains that itself. */
    boolean admits(RoutingContext routing) {
        String wanted = routing.request().getHeader(NAME);
        if (wanted == null) {
            return true;
        }
        String own = services.status()
                .genesis()
                .map(genesis -> genesis.cluster().toString())
                .orElse(null);
        if (own == null) {
            return true;
        }
        if (!wanted.equals("*") && !wanted.equalsIgnoreCase(own)) {
            return false;
        }
        routing.addHeadersEndHandler(_ -> {
            if (routing.response().getStatusCode() != 401) {
                routing.response().putHeader(NAME, own);
            }
        });
        return true;
    }
}
