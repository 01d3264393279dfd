/**
 * Gives resources and work an owner. What a client uses is tied to its call or its connection, so that it is released exactly
 * once. Periodic work belongs to {@link dev.paxoskv.node.platform.scope.PeriodicTasks} in a node, and to
 * {@link dev.paxoskv.node.platform.scope.RepeatedTasks} in a command.
 */
@NullMarked
package dev.paxoskv.node.platform.scope;

import org.jspecify.annotations.NullMarked;
