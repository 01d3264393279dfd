/** The connections between peers: gRPC streams with limited queues, reconnection and a handshake. */
@NullMarked
package dev.paxoskv.node.server.transport;

import org.jspecify.annotations.NullMarked;
