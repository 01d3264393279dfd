package dev.paxoskv.node.data.snapshot.etcd;

import dev.paxoskv.node.data.snapshot.etcd.ExternalSort.Position;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Turns versions in any order into the records of etcd's bucket of all changes. At its start, etcd replays the changes of each
 * key to count its version, so they must have no gaps:
 *
 * <ul>
 *   <li>Versions that are compacted, but not yet freed, are left out.
 *   <li>A transaction of an imported snapshot may have deleted a key and created it again. The import kept only the put, so
 *       the deletion is added.
 * </ul>
 *
 * <p>Both depend on the next newer version of a key. So a second sort, by key and without the values, finds these cases and
 * adds records for them to the sort by revision. For one thread.
 */
final class ReadableChanges {
    private static final byte[] NOTHING = {};

    // The kinds of records, in their order within a sub-revision.
    private static final int ADDED_DELETION = 0;
    private static final int OMIT_NEXT = 1;
    private static final int DELETION = 2;
    private static final int CREATION = 3;
    private static final int UPDATE = 4;

    private final ExternalSort byRevision;

    /** Its revisions are negated, so that the versions of a key go from the newest to the oldest. */
    private final ExternalSort byKey;

    private @Nullable Position previous;
    private long count;

    ReadableChanges(ExternalSort byRevision, ExternalSort byKey) {
        this.byRevision = byRevision;
        this.byKey = byKey;
    }

    void add(byte[] key, Version version) throws IOException {
        int kind = version.isTombstone() ? DELETION : version.version() == 1 ? CREATION : UPDATE;
        byKey.add(new Position(key, -version.modRevision(), version.subRevision(), kind), NOTHING);
        addRecord(key, version, kind);
    }

    private void addRecord(byte[] key, Version version, int kind) throws IOException {
        Position position = new Position(NOTHING, version.modRevision(), version.subRevision(), kind);
        byRevision.add(position, EtcdRecords.encode(key, version));
        count++;
    }

    /** Closes the gaps. Call it once, after the last version. */
    void complete(long compactRevision) throws IOException {
        byKey.forEach((version, _) -> examine(version, compactRevision));
    }

    private void examine(Position version, long compactRevision) throws IOException {
        Position newer = (previous != null && Arrays.equals(previous.key(), version.key())) ? previous : null;
        previous = version;
        long revision = -version.revision();
        boolean superseded = newer != null && -newer.revision() <= compactRevision;
        if (superseded || (version.kind() == DELETION && revision < compactRevision)) {
            byRevision.add(new Position(NOTHING, revision, version.subRevision(), OMIT_NEXT), NOTHING);
            count--;
        } else if (newer != null && newer.kind() == CREATION && version.kind() != DELETION) {
            addRecord(version.key(), Version.tombstone(-newer.revision(), newer.subRevision()), ADDED_DELETION);
        }
    }

    /** Returns the number of changes. */
    long count() {
        return count;
    }

    /**
     * Adds all changes to a bucket. Each call adds the same ones.
     *
     * @return the revision of the last one; 0 if there is none
     */
    long writeTo(BoltTree bucket) throws IOException {
        BucketWriter writer = new BucketWriter(bucket);
        byRevision.forEach(writer);
        return writer.revision;
    }

    private static final class BucketWriter implements ExternalSort.Receiver {
        private final BoltTree bucket;
        private long revision;
        private long subRevision;
        private boolean omit;

        BucketWriter(BoltTree bucket) {
            this.bucket = bucket;
        }

        @Override
        public void accept(Position next, byte[] value) throws IOException {
            if (omit || next.kind() == OMIT_NEXT) {
                omit = !omit;
                return;
            }
            subRevision = Math.max(next.subRevision(), next.revision() == revision ? subRevision + 1 : 0);
            revision = next.revision();
            boolean deletes = next.kind() == DELETION || next.kind() == ADDED_DELETION;
            bucket.add(EtcdRecords.revision(revision, subRevision, deletes), value);
        }
    }
}
