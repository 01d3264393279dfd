/** Finds the other nodes, to form or to join a cluster. */
@NullMarked
package dev.paxoskv.node.server.transport.formation;

import org.jspecify.annotations.NullMarked;
