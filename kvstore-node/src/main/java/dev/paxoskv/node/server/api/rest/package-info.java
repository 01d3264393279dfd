/** The HTTP API. */
@NullMarked
package dev.paxoskv.node.server.api.rest;

import org.jspecify.annotations.NullMarked;
