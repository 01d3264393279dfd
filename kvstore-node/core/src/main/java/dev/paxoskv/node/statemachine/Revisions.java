package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.StateHash;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Writes versions. All changes of a command get the next revision, and are numbered within it. They take effect with
 * {@link #commit()}.
 */
final class Revisions {

    /** The compacted revision of a store that was never compacted. Like in etcd, the first compaction may be at revision 0. */
    static final long NEVER = -1;

    private final StateStore store;
    private final StateHash chain;
    private final LeaseTable leases;
    private final QuotaTable quotas;
    private final RevisionAuthors authors = new RevisionAuthors();
    private final KeptRevisions kept = new KeptRevisions();
    private long revision = 1;
    private long compactRevision = NEVER;
    private RevisionTimes times = RevisionTimes.NONE;
    private int changes;
    private int changesAtMark;
    private long chainAtMark;

    Revisions(StateStore store, StateHash chain, LeaseTable leases, QuotaTable quotas) {
        this.store = store;
        this.chain = chain;
        this.leases = leases;
        this.quotas = quotas;
    }

    void restore(long storedRevision, long storedCompactRevision, RevisionTimes storedTimes) {
        times = storedTimes;
        revision = storedRevision;
        compactRevision = storedCompactRevision;
    }

    /** The revision of the last command that changed something. */
    long current() {
        return revision;
    }

    /** The revision that the current command sees: the next one as soon as it has changed something. */
    long reached() {
        return changes == 0 ? revision : revision + 1;
    }

    long compacted() {
        return compactRevision;
    }

    void compact(long newRevision) {
        assert compactRevision < newRevision && newRevision <= revision : "compacts at " + newRevision;
        compactRevision = newRevision;
        authors.compact(oldest());
    }

    KeptRevisions kept() {
        return kept;
    }

    /** The oldest revision whose state the store must still have. */
    long oldest() {
        return Math.min(compactRevision, kept.after());
    }

    /** Keeps the changes after a revision despite compactions, or {@linkplain KeptRevisions#NONE none}. */
    void keepAfter(long recorded) {
        if (kept.after() == KeptRevisions.NONE) {
            kept.begin(recorded, times);
        } else {
            kept.moveTo(recorded);
        }
        authors.compact(oldest());
    }

    RevisionAuthors authors() {
        return authors;
    }

    RevisionTimes times() {
        return times;
    }

    /** Gives the revisions after {@code before} a time, and forgets the times of compacted ones. */
    void date(long before, long millis, long jumpMillis) {
        kept.date(before, revision, millis, jumpMillis, times.latest());
        times = times.retained(Math.min(compactRevision, before), millis).after(before, revision, millis, jumpMillis);
    }

    /** Ends a command: the next one gets a new revision if this one changed something. */
    void commit() {
        store.commit();
        leases.commit();
        quotas.commit();
        if (changes != 0) {
            advance();
        }
    }

    /** Moves to the next revision. */
    void advance() {
        revision++;
        changes = 0;
    }

    /** Marks the point to which {@link #rollback()} returns. */
    void mark() {
        store.mark();
        leases.mark();
        changesAtMark = changes;
        chainAtMark = chain.value();
    }

    void rollback() {
        store.rollback();
        leases.rollback();
        quotas.rollback();
        changes = changesAtMark;
        chain.reset(chainAtMark);
    }

    /** Sets a key whose current version is {@code before}, null if the key does not exist. */
    void put(byte[] key, @Nullable VersionInfo before, byte[] value, long lease) {
        long created = before == null ? revision + 1 : before.createRevision();
        put(key, before, value, lease, created, before == null ? 1 : before.version() + 1);
    }

    /** The same for a version that another store has numbered. */
    void put(byte[] key, @Nullable VersionInfo before, byte[] value, long lease, long createRevision, long version) {
        leases.move(key, before == null ? 0 : before.lease(), lease);
        quotas.put(key, before, value.length);
        add(key, new Version(revision + 1, changes, createRevision, version, lease, value));
    }

    /** Deletes an existing key. */
    void delete(byte[] key) {
        VersionInfo before = leases.size() == 0 && quotas.isEmpty() ? null : store.info(key);
        if (before != null) {
            leases.move(key, before.lease(), 0);
            quotas.delete(key, before);
        }
        add(key, Version.tombstone(revision + 1, changes));
    }

    private void add(byte[] key, Version version) {
        store.put(key, version);
        chain.add(key, version);
        changes++;
    }
}
