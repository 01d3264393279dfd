/** Takes snapshots and the log from a running cluster over REST, and runs an archiver with its health and metrics. */
@NullMarked
package dev.paxoskv.node.tools.backup;

import org.jspecify.annotations.NullMarked;
