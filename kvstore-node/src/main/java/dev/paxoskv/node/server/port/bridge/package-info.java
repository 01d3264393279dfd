/** Serves etcd's services on the HTTP port, through Quarkus gRPC. */
@NullMarked
package dev.paxoskv.node.server.port.bridge;

import org.jspecify.annotations.NullMarked;
