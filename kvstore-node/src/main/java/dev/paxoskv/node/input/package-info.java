/** Reads times and sizes as people type them, and describes failed input and output. What could be misread is rejected. */
@NullMarked
package dev.paxoskv.node.input;

import org.jspecify.annotations.NullMarked;
