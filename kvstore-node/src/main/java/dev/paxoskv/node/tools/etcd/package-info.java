/** A client of etcd's gRPC API, for etcd and PaxosKV alike, with logins, TLS and failover between members. */
@NullMarked
package dev.paxoskv.node.tools.etcd;

import org.jspecify.annotations.NullMarked;
