/** Reads and writes the files and directories that say which keys a prefix should have. */
@NullMarked
package dev.paxoskv.node.tools.desired;

import org.jspecify.annotations.NullMarked;
