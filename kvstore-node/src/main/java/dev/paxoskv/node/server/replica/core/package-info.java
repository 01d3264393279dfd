/** The threads around the pure core: its loop, the writer of its records, and the reader of its log. */
@NullMarked
package dev.paxoskv.node.server.replica.core;

import org.jspecify.annotations.NullMarked;
