/** Locks and elections as queues of keys, shared by the clients of all interfaces. */
@NullMarked
package dev.paxoskv.node.server.service.lock;

import org.jspecify.annotations.NullMarked;
