package dev.paxoskv.node.statemachine.store;

/**
 * A version of a key without its value.
 *
 * @param modRevision the revision that wrote this version
 * @param createRevision the revision that created the key
 * @param version the number of writes since the key was created, from 1
 * @param lease the lease of the key; 0 for none
 * @param valueBytes the size of the value
 */
public record VersionInfo(long modRevision, long createRevision, long version, long lease, int valueBytes) {}
