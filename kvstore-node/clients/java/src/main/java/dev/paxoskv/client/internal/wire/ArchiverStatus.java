package dev.paxoskv.client.internal.wire;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The answer of an archiver to {@code GET /status}. The restorable times and log indexes are null until it knows one.
 *
 * @param gaps the number of periods between these times that it cannot restore
 * @param error its last failure; null while it works
 */
public record ArchiverStatus(
        @Nullable String clusterId,
        @Nullable Instant earliestTime,
        @Nullable Instant latestTime,
        @Nullable Long firstLogIndex,
        @Nullable Long lastLogIndex,
        int gaps,
        long bytes,
        @Nullable Instant snapshotTime,
        int clockJumps,
        long clockSkewMs,
        @Nullable String error) {}
