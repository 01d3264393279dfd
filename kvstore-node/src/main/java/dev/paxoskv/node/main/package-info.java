/** The command line: one main class with subcommands. */
@NullMarked
package dev.paxoskv.node.main;

import org.jspecify.annotations.NullMarked;
