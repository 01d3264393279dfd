/** The driver of a node: passes inputs to the core and executes its effects in order. */
@NullMarked
package dev.paxoskv.node.server.replica;

import org.jspecify.annotations.NullMarked;
