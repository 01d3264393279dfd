/** The files of a member's undo history: the previous values of the keys that have changed, compressed and sorted by key. */
@NullMarked
package dev.paxoskv.node.data.undo;

import org.jspecify.annotations.NullMarked;
