package dev.paxoskv.node.api.rest.request;

/** The answer to a change: the revision of the store after it. */
public record Revision(long revision) {}
