/**
 * Reports changes in the store to watchers. All watchers share one feed of the newest changes. Lagging watchers use a
 * reader of older changes.
 */
@NullMarked
package dev.paxoskv.node.server.watch;

import org.jspecify.annotations.NullMarked;
