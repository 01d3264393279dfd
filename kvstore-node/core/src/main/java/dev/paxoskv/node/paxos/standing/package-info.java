/** Decides whether a node may serve: {@link dev.paxoskv.node.paxos.standing.Standing}. Pure. */
@NullMarked
package dev.paxoskv.node.paxos.standing;

import org.jspecify.annotations.NullMarked;
