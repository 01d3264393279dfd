/** The storage engine on the heap, for tests and demonstrations. */
@NullMarked
package dev.paxoskv.node.data.storage.memory;

import org.jspecify.annotations.NullMarked;
