/**
 * Decides whose work a node starts next. Pure and not thread-safe; times are in nanoseconds. See {@code
 * src-docs/internals/fairness.md}.
 */
@NullMarked
package dev.paxoskv.node.server.fairness;

import org.jspecify.annotations.NullMarked;
