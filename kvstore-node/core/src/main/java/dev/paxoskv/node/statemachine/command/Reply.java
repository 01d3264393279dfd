package dev.paxoskv.node.statemachine.command;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command or read: the requested data, or a {@link Failure}. Immutable. {@code revision} is the store's
 * current revision; for writes, the one after them; inside a transaction, the one that the store had reached there.
 */
public sealed interface Reply {

    /** The revision of the store. */
    long revision();

    /**
     * The reply to a put.
     *
     * @param previous the previous version, if it was requested and existed
     */
    record PutReply(long revision, @Nullable KeyValue previous) implements Reply {}

    /**
     * The reply to a delete.
     *
     * @param previous the deleted versions in key order, if they were requested; else empty
     */
    record DeleteReply(long revision, long deleted, List<KeyValue> previous) implements Reply {

        public DeleteReply {
            previous = List.copyOf(previous);
        }
    }

    /**
     * The reply to a range.
     *
     * @param count the number of keys in the range at the requested revision, regardless of the filters and the limit.
     *     It is -1 if the keys were not counted (see {@code ReadView.page})
     * @param more whether there are more keys than the limit
     */
    record RangeReply(long revision, List<KeyValue> kvs, long count, boolean more) implements Reply {

        public RangeReply {
            kvs = List.copyOf(kvs);
        }
    }

    /**
     * The reply to a transaction.
     *
     * @param succeeded whether all conditions held
     * @param responses one for each operation of the executed branch
     */
    record TxnReply(long revision, boolean succeeded, List<Reply> responses) implements Reply {

        public TxnReply {
            responses = List.copyOf(responses);
        }
    }

    /** The reply to a compaction. */
    record CompactReply(long revision) implements Reply {}

    /** The reply to a write with a token; the token was the revision. */
    record TokenReply(long revision) implements Reply {}

    /** The reply to opening a session. */
    record SessionReply(long revision, long session, long memberId, long incarnation) implements Reply {}

    /**
     * The reply to a lease command.
     *
     * @param ttls the TTLs in seconds of the leases that were granted or renewed, 0 for those that do not exist
     */
    record LeaseReply(long revision, List<Long> ttls) implements Reply {

        public LeaseReply {
            ttls = List.copyOf(ttls);
        }
    }

    /**
     * A command on users and roles was carried out.
     *
     * @param authRevision {@code AuthState.revision()} after it
     */
    record AuthReply(long revision, long authRevision) implements Reply {}

    /**
     * A quota was set or removed.
     *
     * @param counted whether the quota is in force; otherwise, some of its keys were not counted yet
     */
    record QuotaReply(long revision, boolean counted) implements Reply {}

    /** A class was set or removed. */
    record ClassReply(long revision) implements Reply {}

    /** The reply to {@link Operation.SetFence}. */
    record FenceReply(long revision) implements Reply {}

    /** The reply to a {@link FollowOperation}. */
    record FollowReply(long revision) implements Reply {}

    /**
     * The final reply to an {@link Operation.SessionWrite}. A plain {@link Failure} instead concerns only one attempt.
     *
     * @param result the reply of the write, which may be a failure
     * @param repeated whether an earlier attempt has executed the write, so that this one changed nothing
     */
    record StoredReply(long revision, Reply result, boolean repeated) implements Reply {}

    /**
     * The error of a command that changed nothing.
     *
     * @param denial the missing permission, if that is the cause
     */
    record Failure(ErrorCode code, long revision, @Nullable Denial denial) implements Reply {
        public Failure(ErrorCode code, long revision) {
            this(code, revision, null);
        }
    }
}
