/** The sockets for clients. They take each request through the gate, and then pass it to an adapter of the API. */
@NullMarked
package dev.paxoskv.node.server.port;

import org.jspecify.annotations.NullMarked;
