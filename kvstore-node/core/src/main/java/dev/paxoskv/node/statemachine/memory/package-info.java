/** A state store on the heap, for the storage engine {@code memory}, tests and the simulator. */
@NullMarked
package dev.paxoskv.node.statemachine.memory;

import org.jspecify.annotations.NullMarked;
