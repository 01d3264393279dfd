package dev.paxoskv.client.internal.wire;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A revision, and when it was written.
 *
 * @param time null if the store does not know it
 */
public record RevisionTime(long revision, @Nullable Instant time) {}
