/** The guards of the HTTP port, and the life of its connections. */
@NullMarked
package dev.paxoskv.node.server.port.http;

import org.jspecify.annotations.NullMarked;
