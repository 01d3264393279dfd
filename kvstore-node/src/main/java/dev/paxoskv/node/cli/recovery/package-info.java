/** Commands for the data directories of stopped nodes. */
@NullMarked
package dev.paxoskv.node.cli.recovery;

import org.jspecify.annotations.NullMarked;
