/**
 * The whole state as a sequence of verified frames: from a captured state, to a file or another member, and back into an
 * empty store.
 */
@NullMarked
package dev.paxoskv.node.data.snapshot;

import org.jspecify.annotations.NullMarked;
