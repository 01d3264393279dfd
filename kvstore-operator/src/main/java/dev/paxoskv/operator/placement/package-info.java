/** Finds the nodes and zones of the members, and tells them. */
@NullMarked
package dev.paxoskv.operator.placement;

import org.jspecify.annotations.NullMarked;
