/** Limits and counts the connections, calls and watchers of gRPC clients. */
@NullMarked
package dev.paxoskv.node.api.etcd.limits;

import org.jspecify.annotations.NullMarked;
