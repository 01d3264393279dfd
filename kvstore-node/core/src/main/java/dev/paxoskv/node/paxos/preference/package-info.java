/** The pure rule for moving the leadership to a preferred member. */
@NullMarked
package dev.paxoskv.node.paxos.preference;

import org.jspecify.annotations.NullMarked;
