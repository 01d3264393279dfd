/** Writes and reads during faults, and checks that nothing acknowledged is lost. */
@NullMarked
package dev.paxoskv.node.cluster.ledger;

import org.jspecify.annotations.NullMarked;
