/** Commands that save, read and restore snapshots. */
@NullMarked
package dev.paxoskv.node.cli.snapshot;

import org.jspecify.annotations.NullMarked;
