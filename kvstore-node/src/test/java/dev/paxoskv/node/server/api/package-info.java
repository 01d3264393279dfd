/** Shared code for the tests of the client APIs. */
@NullMarked
package dev.paxoskv.node.server.api;

import org.jspecify.annotations.NullMarked;
