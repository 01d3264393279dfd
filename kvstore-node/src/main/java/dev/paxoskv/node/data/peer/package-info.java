/** Calls to the peer port that both a node and the commands for stopped nodes make. */
@NullMarked
package dev.paxoskv.node.data.peer;

import org.jspecify.annotations.NullMarked;
