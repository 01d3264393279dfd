/** The operations on the state, their replies, and their limits. */
@NullMarked
package dev.paxoskv.node.statemachine.command;

import org.jspecify.annotations.NullMarked;
