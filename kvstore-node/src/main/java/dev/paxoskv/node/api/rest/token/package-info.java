/** The token routes under {@code /kvstore}. */
@NullMarked
package dev.paxoskv.node.api.rest.token;

import org.jspecify.annotations.NullMarked;
