/** HTTP/1.1 on the gRPC port, as in etcd: the JSON gateway, probes and metrics. */
@NullMarked
package dev.paxoskv.node.server.port.gateway;

import org.jspecify.annotations.NullMarked;
