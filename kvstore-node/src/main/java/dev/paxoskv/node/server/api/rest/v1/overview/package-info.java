/** The status, the timeline and the usage of all members in {@code /api/v1}. */
@NullMarked
package dev.paxoskv.node.server.api.rest.v1.overview;

import org.jspecify.annotations.NullMarked;
