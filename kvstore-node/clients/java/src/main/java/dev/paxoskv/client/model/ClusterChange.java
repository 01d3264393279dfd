package dev.paxoskv.client.model;

/**
 * A completed change of the members or of the leader.
 *
 * @param configEpoch the epoch of the members afterwards
 */
public record ClusterChange(long configEpoch, long logIndex) {}
