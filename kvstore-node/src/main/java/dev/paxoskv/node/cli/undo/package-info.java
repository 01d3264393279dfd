/** The commands that show and undo the changes of a prefix. */
@NullMarked
package dev.paxoskv.node.cli.undo;

import org.jspecify.annotations.NullMarked;
