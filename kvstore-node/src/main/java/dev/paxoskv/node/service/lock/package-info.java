/** Locks and elections as queues of keys, shared by the clients of all interfaces. */
@NullMarked
package dev.paxoskv.node.service.lock;

import org.jspecify.annotations.NullMarked;
