package dev.paxoskv.client.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/** A node that has become a learner. */
public record AddedMember(@JsonUnwrapped ClusterChange change, String memberId, String name) {}
