/** The common parts of all commands: streams, exit codes, failures, tables. */
@NullMarked
package dev.paxoskv.node.cli.common;

import org.jspecify.annotations.NullMarked;
