/** The options, output and exit codes of {@code paxoskv follow}. */
@NullMarked
package dev.paxoskv.node.cli.follow;

import org.jspecify.annotations.NullMarked;
