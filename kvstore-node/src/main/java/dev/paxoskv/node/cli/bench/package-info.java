/** The command {@code bench}, and its report. */
@NullMarked
package dev.paxoskv.node.cli.bench;

import org.jspecify.annotations.NullMarked;
