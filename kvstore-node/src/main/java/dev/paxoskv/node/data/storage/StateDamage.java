package dev.paxoskv.node.data.storage;

/**
 * Damage of the state in a data directory.
 *
 * @param what the damaged part
 * @param applied the last slot of its last checkpoint; a replacement must have applied at least this slot
 */
public record StateDamage(String what, long applied) {}
