/** Ties what a client uses to its call or its connection, so that it is released exactly once. */
@NullMarked
package dev.paxoskv.node.scope;

import org.jspecify.annotations.NullMarked;
