/** Counts and durations of client requests, with the same metrics for all interfaces. */
@NullMarked
package dev.paxoskv.node.service.metrics;

import org.jspecify.annotations.NullMarked;
