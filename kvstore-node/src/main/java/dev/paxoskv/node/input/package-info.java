/** Reads times and sizes as people type them. Input that could be misread is rejected. */
@NullMarked
package dev.paxoskv.node.input;

import org.jspecify.annotations.NullMarked;
