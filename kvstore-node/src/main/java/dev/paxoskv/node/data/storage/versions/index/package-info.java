/** The index of all keys, in memory. */
@NullMarked
package dev.paxoskv.node.data.storage.versions.index;

import org.jspecify.annotations.NullMarked;
