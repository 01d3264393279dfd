/** Reads the exports of PaxosKV, Consul and etcdctl. */
@NullMarked
package dev.paxoskv.node.cli.imports;

import org.jspecify.annotations.NullMarked;
