package dev.paxoskv.node.cluster;

/** The ways by which a request of a client enters a node. */
enum RequestPath {
    GRPC,
    GRPC_ON_HTTP_PORT,
    GATEWAY,
    REST_ON_CLIENT_PORT,
    RAW_ROUTES,
    TOKEN_ROUTES,
    RESOURCES;

    boolean isGrpc() {
        return this == GRPC || this == GRPC_ON_HTTP_PORT;
    }
}
