/** The sessions that make each command take effect exactly once. */
@NullMarked
package dev.paxoskv.node.statemachine.session;

import org.jspecify.annotations.NullMarked;
