package dev.paxoskv.node.data.snapshot.etcd;

import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.IOException;
import java.util.Arrays;
import java.util.TreeMap;

/**
 * The keys whose current version names a lease that the snapshot does not contain. etcd keeps such a key, and it never
 * expires. The import removes its lease: if a client later granted that id, a member that restarts would attach the key
 * to the new lease and the other members would not, so that their states would diverge when the lease ends.
 *
 * <p>Older versions often name a lease that has ended, and they keep it. Only if the memory does not suffice to tell them
 * from current ones, all versions lose their missing leases.
 */
final class OrphanedKeys {
    static final long MAX_BYTES = 32 << 20;

    /** An estimate of the memory for a key in {@link #revisions}, without its bytes. */
    private static final int ENTRY_BYTES = 96;

    private final long[] leases;
    private final TreeMap<byte[], Long> revisions = new TreeMap<>(Keys.ORDER);
    private boolean overflowed;
    private long detached;

    private OrphanedKeys(long[] leases) {
        this.leases = leases;
    }

    /**
     * Reads all changes of a snapshot.
     *
     * @param leases the ids of its leases, in ascending order
     * @param maxBytes the limit for the memory
     */
    static OrphanedKeys find(BoltFile file, long[] leases, long maxBytes) throws IOException {
        OrphanedKeys orphans = new OrphanedKeys(leases);
        BoltCursor all = file.bucket("key");
        long bytes = 0;
        while (bytes <= maxBytes && all.next()) {
            byte[] value = all.value();
            if (!EtcdRecords.isMarker(all.key(), value)) {
                bytes += orphans.follow(EtcdRecords.change(all.key(), value));
            }
        }
        if (bytes > maxBytes) {
            orphans.overflowed = true;
            orphans.revisions.clear();
        }
        return orphans;
    }

    /** Returns by how many bytes the memory has grown. */
    private int follow(EtcdRecords.Change change) {
        int bytes = change.key().length + ENTRY_BYTES;
        if (lacksLease(change.version())) {
            return revisions.put(change.key(), change.version().modRevision()) == null ? bytes : 0;
        }
        return revisions.remove(change.key()) == null ? 0 : -bytes;
    }

    private boolean lacksLease(Version version) {
        return version.lease() != 0 && Arrays.binarySearch(leases, version.lease()) < 0;
    }

    /** Returns the version to import. */
    Version repaired(byte[] key, Version version) {
        if (!lacksLease(version) || !(overflowed || revisions.getOrDefault(key, 0L) == version.modRevision())) {
            return version;
        }
        detached++;
        return new Version(
                version.modRevision(),
                version.subRevision(),
                version.createRevision(),
                version.version(),
                0,
                version.value());
    }

    /** Returns the number of versions whose lease was removed. */
    long detached() {
        return detached;
    }
}
