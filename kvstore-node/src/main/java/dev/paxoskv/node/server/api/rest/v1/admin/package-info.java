/** The administration of {@code /api/v1}: members, users, quotas and maintenance. */
@NullMarked
package dev.paxoskv.node.server.api.rest.v1.admin;

import org.jspecify.annotations.NullMarked;
