/** Tests of the gRPC API with etcd's own clients. Some compare the answers with those of etcd. */
@NullMarked
package dev.paxoskv.node.server.api.etcd;

import org.jspecify.annotations.NullMarked;
