/** The redo journal: batches of records in preallocated files. */
@NullMarked
package dev.paxoskv.node.data.storage.mvstore.journal;

import org.jspecify.annotations.NullMarked;
