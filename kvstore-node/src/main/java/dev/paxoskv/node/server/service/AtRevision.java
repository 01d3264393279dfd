package dev.paxoskv.node.server.service;

/** A result, and the revision of the store that it belongs to. */
public record AtRevision<T>(long revision, T value) {}
