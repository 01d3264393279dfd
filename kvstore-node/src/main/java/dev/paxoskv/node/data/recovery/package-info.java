/** Operations on the data directory of a stopped node: founding a new cluster from a snapshot, or from a survivor's data. */
@NullMarked
package dev.paxoskv.node.data.recovery;

import org.jspecify.annotations.NullMarked;
