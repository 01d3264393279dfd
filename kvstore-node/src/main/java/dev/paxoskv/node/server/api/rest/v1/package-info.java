/** The data of {@code /api/v1}: keys, transactions, watches, leases and locks. */
@NullMarked
package dev.paxoskv.node.server.api.rest.v1;

import org.jspecify.annotations.NullMarked;
