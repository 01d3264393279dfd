/** The token routes under {@code /kvstore}. */
@NullMarked
package dev.paxoskv.node.server.api.rest.token;

import org.jspecify.annotations.NullMarked;
