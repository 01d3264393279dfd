/**
 * Pure rules for forming a cluster from a static list: which node creates the genesis, which nodes fetch it, and which must
 * not vote.
 */
@NullMarked
package dev.paxoskv.node.paxos.formation;

import org.jspecify.annotations.NullMarked;
