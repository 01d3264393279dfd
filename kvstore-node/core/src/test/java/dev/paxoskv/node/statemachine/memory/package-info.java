/** The reference implementation of the state store, for tests and the simulator. */
@NullMarked
package dev.paxoskv.node.statemachine.memory;

import org.jspecify.annotations.NullMarked;
