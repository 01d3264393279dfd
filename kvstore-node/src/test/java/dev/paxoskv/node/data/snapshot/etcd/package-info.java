@NullMarked
package dev.paxoskv.node.data.snapshot.etcd;

import org.jspecify.annotations.NullMarked;
