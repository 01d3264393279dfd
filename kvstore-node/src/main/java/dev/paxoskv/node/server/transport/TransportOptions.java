package dev.paxoskv.node.server.transport;

import java.time.Duration;

/**
 * The limits and times of the transport.
 *
 * @param maxFrameBytes the maximum size of a frame; the receiving server's limit for messages must not be lower
 * @param frameBytes the size up to which messages are combined into a frame; larger messages are sent alone
 * @param queueBytes the maximum number of bytes that wait for a peer; above it, the oldest bulk messages are dropped
 * @param queueMessages the maximum number of bulk messages, and of urgent messages, that wait for a peer
 * @param minBackoff the first pause before a reconnection
 * @param maxBackoff the longest pause
 * @param connectTimeout the timeout until a peer accepts a connection
 * @param probeInterval the time between two probes
 * @param probeTimeout the timeout for the response to a probe
 * @param keepOut how long a peer that violated the protocol is rejected
 * @param farewell how long a removed member can be told about its removal
 */
public record TransportOptions(
        int maxFrameBytes,
        int frameBytes,
        int queueBytes,
        int queueMessages,
        Duration minBackoff,
        Duration maxBackoff,
        Duration connectTimeout,
        Duration probeInterval,
        Duration probeTimeout,
        Duration keepOut,
        Duration farewell) {

    /** The defaults for production. */
    public static TransportOptions defaults() {
        return new TransportOptions(
                32 << 20,
                256 << 10,
                64 << 20,
                1 << 16,
                Duration.ofMillis(50),
                Duration.ofSeconds(2),
                Duration.ofSeconds(3),
                Duration.ofSeconds(1),
                Duration.ofSeconds(3),
                Duration.ofSeconds(10),
                Duration.ofSeconds(10));
    }

    /**
     * Checks that the limits are consistent.
     *
     * @throws IllegalArgumentException if they are not
     */
    public TransportOptions {
        require(
                frameBytes > 0 && frameBytes <= maxFrameBytes / 4,
                "frameBytes must be between 1 and maxFrameBytes / 4");
        require(queueBytes >= maxFrameBytes, "queueBytes must be at least maxFrameBytes");
        require(queueMessages > 0, "queueMessages must be at least 1");
        require(minBackoff.isPositive() && maxBackoff.compareTo(minBackoff) >= 0, "maxBackoff is below minBackoff");
        require(connectTimeout.isPositive() && probeInterval.isPositive(), "times must be positive");
        require(probeTimeout.compareTo(probeInterval) >= 0, "probeTimeout is below probeInterval");
    }

    /** Returns the maximum size of a message, which leaves space for urgent ones in the same frame. */
    int maxMessageBytes() {
        return maxFrameBytes - 2 * frameBytes;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
