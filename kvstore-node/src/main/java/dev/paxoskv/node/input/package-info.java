/** Reads text, durations and sizes as people save and type them. Input that could be misread is rejected. */
@NullMarked
package dev.paxoskv.node.input;

import org.jspecify.annotations.NullMarked;
