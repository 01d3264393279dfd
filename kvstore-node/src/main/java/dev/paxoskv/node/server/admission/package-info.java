/**
 * Decides when a request of a client may use the memory of a node, and counts those that it rejects. See {@code
 * src-docs/internals/fairness.md}.
 */
@NullMarked
package dev.paxoskv.node.server.admission;

import org.jspecify.annotations.NullMarked;
