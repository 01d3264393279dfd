/**
 * The replicated state machine: keys and values under one global revision (etcd's multi-version rules), transactions,
 * compaction and write tokens. Its session table makes commands take effect exactly once. Pure: no clock, randomness,
 * threads, input or output. The same commands produce the same state and the same replies everywhere.
 */
@NullMarked
package dev.paxoskv.node.statemachine;

import org.jspecify.annotations.NullMarked;
