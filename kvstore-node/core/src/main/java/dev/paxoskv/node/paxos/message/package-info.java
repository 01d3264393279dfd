/** The messages between the members of a cluster, as immutable records. */
@NullMarked
package dev.paxoskv.node.paxos.message;

import org.jspecify.annotations.NullMarked;
