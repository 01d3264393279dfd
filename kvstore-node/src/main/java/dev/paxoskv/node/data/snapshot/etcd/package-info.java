/** Reads and writes snapshots of etcd: a bbolt file with the versions of all keys, the leases and some counters. */
@NullMarked
package dev.paxoskv.node.data.snapshot.etcd;

import org.jspecify.annotations.NullMarked;
