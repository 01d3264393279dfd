/** Finds an old state in a cluster, an archive or a snapshot, and writes it back over REST, in a client process. */
@NullMarked
package dev.paxoskv.node.tools.undo;

import org.jspecify.annotations.NullMarked;
