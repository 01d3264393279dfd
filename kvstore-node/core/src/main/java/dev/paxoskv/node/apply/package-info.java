/** Applies log entries to the state machine. The node, recovery and the simulators share this code. */
@NullMarked
package dev.paxoskv.node.apply;

import org.jspecify.annotations.NullMarked;
