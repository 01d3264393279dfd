/** MVStore's file, made safe against power failures. This package depends on its format. */
@NullMarked
package dev.paxoskv.node.data.storage.mvstore.chunk;

import org.jspecify.annotations.NullMarked;
