/** Collections of bytes in a few large arrays, so that the work of the garbage collector does not grow with their size. */
@NullMarked
package dev.paxoskv.node.packed;

import org.jspecify.annotations.NullMarked;
