/** The REST API as the OpenAPI document describes it and as the code declares it, in forms that tests can compare. */
@NullMarked
package dev.paxoskv.node.server.api.rest.openapi;

import org.jspecify.annotations.NullMarked;
