/** Counts and durations of client requests, with the same metrics for all interfaces. */
@NullMarked
package dev.paxoskv.node.server.service.metrics;

import org.jspecify.annotations.NullMarked;
