/** Leases: renewals of this node's clients, and the time that lets leases expire. */
@NullMarked
package dev.paxoskv.node.server.replica.lease;

import org.jspecify.annotations.NullMarked;
