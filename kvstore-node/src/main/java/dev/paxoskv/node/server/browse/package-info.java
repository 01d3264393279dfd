/** Reads keys as people explore them: by folder, by search and by size. Each read has a limit on its work, and skips the keys that its reader may not read. */
@NullMarked
package dev.paxoskv.node.server.browse;

import org.jspecify.annotations.NullMarked;
