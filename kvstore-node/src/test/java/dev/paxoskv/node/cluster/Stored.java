package dev.paxoskv.node.cluster;

/**
 * A key and its value on one node.
 *
 * @param version the number of writes to the key
 */
public record Stored(String key, long number, long modRevision, long version) {}
