/** {@code paxoskv follow}: keeps a cluster equal to a running etcd, and moves the writes to it. */
@NullMarked
package dev.paxoskv.node.cli.follow;

import org.jspecify.annotations.NullMarked;
