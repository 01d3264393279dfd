package dev.paxoskv.client.model;

import com.fasterxml.jackson.annotation.JsonAlias;

/**
 * A completed change of the members or of the leader.
 *
 * @param configEpoch the epoch of the members afterwards
 */
public record ClusterChange(
        long configEpoch, @JsonAlias("slot") long logIndex) {}
