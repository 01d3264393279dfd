package dev.paxoskv.node.server.config;

import java.time.Duration;

/**
 * When and how fast a node reads its stored data to find damage.
 *
 * @param interval the time between two scrubs; zero for none
 * @param bytesPerSecond the maximum read rate
 */
public record ScrubOptions(Duration interval, long bytesPerSecond) {

    /**
     * Checks the options.
     *
     * @throws IllegalArgumentException if one is out of range
     */
    public ScrubOptions {
        if (interval.isNegative()) {
            throw new IllegalArgumentException(
                    "paxoskv.storage.scrub-interval must not be negative (got " + interval + ")");
        }
        if (bytesPerSecond <= 0) {
            throw new IllegalArgumentException(
                    "paxoskv.storage.scrub-bytes-per-second must be positive (got " + bytesPerSecond + ")");
        }
    }
}
