/** The files of a data directory, and what happens when their volume is full. */
@NullMarked
package dev.paxoskv.node.data.storage.mvstore.disk;

import org.jspecify.annotations.NullMarked;
