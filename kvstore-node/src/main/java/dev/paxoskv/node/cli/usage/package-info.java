/** How arguments are read: their order, aliases, units, and the messages about wrong ones. */
@NullMarked
package dev.paxoskv.node.cli.usage;

import org.jspecify.annotations.NullMarked;
