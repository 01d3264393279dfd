package dev.paxoskv.client.model;

/**
 * The owner of a lock.
 *
 * @param key exists for as long as it owns the lock
 * @param lease the id of its lease
 * @param revision the fencing token: each later owner has a greater one
 * @param value what it has published, such as its address
 */
public record LockOwner(Bytes key, String lease, long revision, Bytes value) {}
