/** A thread with one task, and its queue. */
@NullMarked
package dev.paxoskv.node.server.replica.thread;

import org.jspecify.annotations.NullMarked;
