/** Netty's sockets and channels below the gRPC and HTTP servers. */
@NullMarked
package dev.paxoskv.node.platform.network;

import org.jspecify.annotations.NullMarked;
