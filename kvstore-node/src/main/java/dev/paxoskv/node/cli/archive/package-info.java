/** {@code paxoskv archive}: writes and uses the continuous archive. */
@NullMarked
package dev.paxoskv.node.cli.archive;

import org.jspecify.annotations.NullMarked;
