package dev.paxoskv.client.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * The requests per second of all members between two reports, and their times in milliseconds. A time is null if
 * nothing was measured.
 */
public record Figures(
        double reads,
        double writes,
        double failures,
        @Nullable Double medianMillis,
        @Nullable Double p99Millis,
        @Nullable Double syncMillis,
        @Nullable Double slowestSyncMillis) {}
