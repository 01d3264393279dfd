/** Keys and their versions, and the interface to the engine that stores them. */
@NullMarked
package dev.paxoskv.node.statemachine.store;

import org.jspecify.annotations.NullMarked;
