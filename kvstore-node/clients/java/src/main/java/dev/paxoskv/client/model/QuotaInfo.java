package dev.paxoskv.client.model;

/**
 * A limit on the keys with a prefix, and what they use.
 *
 * @param maxKeys 0 for no limit
 * @param maxBytes for keys and values together; 0 for no limit
 * @param inForce false until all existing keys were counted
 */
public record QuotaInfo(Bytes prefix, long maxKeys, long maxBytes, long keys, long bytes, boolean inForce) {}
