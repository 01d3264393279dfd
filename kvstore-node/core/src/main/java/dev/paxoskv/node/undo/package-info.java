/** Reads the past of keys from the store and its undo history, compares two states, and writes the older one back. */
@NullMarked
package dev.paxoskv.node.undo;

import org.jspecify.annotations.NullMarked;
