/** Quotes text in the commands that messages offer for pasting into a shell. */
@NullMarked
package dev.paxoskv.node.shell;

import org.jspecify.annotations.NullMarked;
