/** Keeps a cluster equal to a running etcd, compares the two, and moves the writes. It runs in a client process. */
@NullMarked
package dev.paxoskv.node.tools.follow;

import org.jspecify.annotations.NullMarked;
