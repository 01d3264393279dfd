/** What all routes and resources share: the request, its parameters and body, and errors. */
@NullMarked
package dev.paxoskv.node.server.api.rest.request;

import org.jspecify.annotations.NullMarked;
