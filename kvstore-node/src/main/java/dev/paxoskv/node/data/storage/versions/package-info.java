/**
 * The state store: versions in the order of their revisions, packed into blocks, with an index of all keys in memory. See
 * {@code src-docs/internals/state-store.md}.
 */
@org.jspecify.annotations.NullMarked
package dev.paxoskv.node.data.storage.versions;
