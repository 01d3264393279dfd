package dev.paxoskv.node.data.storage.mvstore.chunk;

/**
 * A damaged chunk of the store file.
 *
 * @param position its first byte in the file
 * @param onlyStates whether all damage is in pages of states
 */
public record DamagedChunk(long position, boolean onlyStates) {}
