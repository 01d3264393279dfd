/** One table of requests and callers, which all protocols must decide alike. */
@NullMarked
package dev.paxoskv.node.server.api.decisions;

import org.jspecify.annotations.NullMarked;
