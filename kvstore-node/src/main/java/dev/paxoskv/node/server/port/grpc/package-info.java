/** Limits and counts the connections, calls and watchers of gRPC clients. */
@NullMarked
package dev.paxoskv.node.server.port.grpc;

import org.jspecify.annotations.NullMarked;
