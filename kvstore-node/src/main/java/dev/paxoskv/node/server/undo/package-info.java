/** Keeps the undo history of a member: records changes before a compaction frees them, and shares them with the other members. */
@NullMarked
package dev.paxoskv.node.server.undo;

import org.jspecify.annotations.NullMarked;
