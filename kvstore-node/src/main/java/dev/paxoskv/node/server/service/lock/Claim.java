package dev.paxoskv.node.server.service.lock;

import dev.paxoskv.node.statemachine.command.KeyValue;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A place in a queue: a key that is deleted with its lease.
 *
 * @param prefix the queue
 * @param key the key
 * @param lease its lease
 * @param createRevision the revision that created the key; the oldest key owns the lock, or leads
 * @param modRevision the revision of the last write of the key that this call knows
 * @param revision the revision at which the place was taken or found
 * @param owner the oldest key at that revision, without its value, of which each contender would keep a copy
 * @param found the previous value of the key, if the lease already had this place
 */
public record Claim(
        byte[] prefix,
        byte[] key,
        long lease,
        long createRevision,
        long modRevision,
        long revision,
        @Nullable KeyValue owner,
        @Nullable KeyValue found) {

    public Claim {
        owner = owner == null ? null : owner.withoutValue();
    }

    /** Whether it was first when the place was taken. */
    public boolean isFirst() {
        return owner == null || Arrays.equals(owner.key(), key);
    }

    /** The same place for a wait, during which no limit counts the value that was found. */
    public Claim withoutValue() {
        return found == null
                ? this
                : new Claim(prefix, key, lease, createRevision, modRevision, revision, owner, found.withoutValue());
    }

    /** The same place after its key was written again. */
    Claim rewrittenAt(long newRevision) {
        return new Claim(prefix, key, lease, createRevision, newRevision, newRevision, owner, found);
    }
}
