/**
 * Reads text, times and sizes as people write them, describes failed input and output, and escapes text for terminals. What
 * could be misread is rejected.
 */
@NullMarked
package dev.paxoskv.node.platform.input;

import org.jspecify.annotations.NullMarked;
