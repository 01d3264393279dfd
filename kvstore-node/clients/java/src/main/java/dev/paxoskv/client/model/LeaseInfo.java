package dev.paxoskv.client.model;

import java.util.List;

/**
 * A lease with its keys.
 *
 * @param ttl the seconds that it lasts after each renewal
 * @param remaining the seconds until it expires
 * @param revision the revision of the store
 */
public record LeaseInfo(String id, long ttl, long remaining, List<Key> keys, long revision) {
    /** A key that is deleted with the lease. */
    public record Key(Bytes key) {}
}
