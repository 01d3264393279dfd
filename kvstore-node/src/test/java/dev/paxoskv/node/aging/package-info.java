/** The aging check: after many calls of real clients, nodes must have released all that the calls took. */
@NullMarked
package dev.paxoskv.node.aging;

import org.jspecify.annotations.NullMarked;
