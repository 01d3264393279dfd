/** The answer to a request of a client, and the ways in which it can fail. */
@NullMarked
package dev.paxoskv.node.server.replica.request;

import org.jspecify.annotations.NullMarked;
