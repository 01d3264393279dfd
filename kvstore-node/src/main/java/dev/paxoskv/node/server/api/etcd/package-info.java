/** The gRPC API for clients: the services of etcd v3. */
@NullMarked
package dev.paxoskv.node.server.api.etcd;

import org.jspecify.annotations.NullMarked;
