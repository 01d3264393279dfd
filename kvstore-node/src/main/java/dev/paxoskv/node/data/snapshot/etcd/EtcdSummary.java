package dev.paxoskv.node.data.snapshot.etcd;

import org.jspecify.annotations.Nullable;

/**
 * A summary of an etcd snapshot.
 *
 * @param revision the current revision
 * @param compactRevision the least revision that can be read; 0 if nothing was compacted
 * @param versions the number of versions of keys, deletions included
 * @param leases the number of leases
 * @param detached the number of versions that are imported without their lease, because it does not exist
 * @param users the number of users
 * @param roles the number of roles
 * @param loginRequired whether clients have to log in
 * @param bytes the size of the file
 * @param sha256 the verified SHA-256 at its end, in hexadecimal digits; null if the file has none
 */
public record EtcdSummary(
        long revision,
        long compactRevision,
        long versions,
        long leases,
        long detached,
        long users,
        long roles,
        boolean loginRequired,
        long bytes,
        @Nullable String sha256) {}
