/** Divides the memory of a node among its parts. */
@NullMarked
package dev.paxoskv.node.platform.memory;

import org.jspecify.annotations.NullMarked;
