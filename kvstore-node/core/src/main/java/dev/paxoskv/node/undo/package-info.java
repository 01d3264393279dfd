/** Compares two states of a range of keys, and writes the older one back with conditional transactions. */
@NullMarked
package dev.paxoskv.node.undo;

import org.jspecify.annotations.NullMarked;
