package dev.paxoskv.client.internal.wire;

/** The revision of the store: the answer to a change, and the progress event of a watch. */
public record Revision(long revision) {}
