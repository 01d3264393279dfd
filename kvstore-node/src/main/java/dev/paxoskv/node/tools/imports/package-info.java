/** Reads the exports of PaxosKV, Consul and etcdctl, and writes their keys to a cluster. */
@NullMarked
package dev.paxoskv.node.tools.imports;

import org.jspecify.annotations.NullMarked;
