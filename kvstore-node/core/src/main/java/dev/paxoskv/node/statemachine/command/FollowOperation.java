package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import java.util.List;
import java.util.SortedMap;

/** An operation of a cluster that follows an etcd. */
@SuppressWarnings("ArrayRecordComponent") // changes are never compared
public sealed interface FollowOperation extends Operation {
    /** How far a cluster is in taking over from an etcd. */
    enum Phase {
        /** Clients can write. No other phase follows. */
        LIVE,
        /** Revisions come from etcd, and the writes of clients are rejected. */
        FOLLOWING,
        /** A cut-over is in progress, and the writes of clients wait for its end. */
        SEALED
    }

    /**
     * Takes a step of the cut-over, if the cluster is in the expected phase and attempt.
     *
     * @param finalRevision the one to record if the cluster stays sealed; otherwise the recorded one, or 0 for none
     */
    record SetFollowState(Phase expected, long attempt, Phase next, long finalRevision) implements FollowOperation {}

    /**
     * Applies revisions of etcd, all or none.
     *
     * @param source the cluster id of etcd
     * @param expectedRevision the revision before the first one; ignored if there is none
     * @param leases are created first, or get these TTLs
     * @param endedLeases are removed last, unless they have keys
     */
    record ApplyRevisions(
            Phase expected,
            long attempt,
            long source,
            long expectedRevision,
            List<GrantLease> leases,
            List<List<Change>> revisions,
            List<Long> endedLeases)
            implements FollowOperation {
        /** The changes of all revisions. */
        public List<Change> changes() {
            return revisions.stream().flatMap(List::stream).toList();
        }
    }

    /**
     * Replaces all users and roles with those of etcd, unless the cluster has these or newer ones. It needs feature level 16.
     *
     * @param source the cluster id of etcd
     * @param roles the permissions of each role
     */
    record ReplaceUsers(
            long source,
            AuthVersion version,
            SortedMap<String, List<Permission>> roles,
            SortedMap<String, Account> users)
            implements FollowOperation {}

    /** A user of etcd: the hash of the password, which is empty if there is none, and the names of the roles. */
    record Account(byte[] password, List<String> roles) {}

    /** Orders the states of etcd's users. Each change raises the revision, except for enabling authentication. */
    record AuthVersion(long revision, boolean enabled) {
        public boolean isAfter(AuthVersion other) {
            return revision > other.revision || (revision == other.revision && enabled && !other.enabled);
        }
    }

    /**
     * What a cut-over has seen in an attempt. Members know it from feature level 16 on.
     *
     * @param survey replaces the recorded one, unless it is {@link Survey#NONE}
     * @param disarmed etcd's fence was broken, so the attempt must not go live
     * @param stopped etcd cannot renew leases any more
     */
    record Evidence(long attempt, Survey survey, boolean disarmed, boolean stopped) implements FollowOperation {}

    /** A part of a revision. */
    sealed interface Change {
        byte[] key();

        /** The size of its keys and its value. */
        long bytes();
    }

    /** The last version that a key got in a revision. */
    record Written(byte[] key, byte[] value, long lease, long createRevision, long version) implements Change {
        @Override
        public long bytes() {
            return (long) key.length + value.length;
        }
    }

    /**
     * The deletion of a key, which may be missing, or of exactly {@code count} keys of a range.
     *
     * @param lease selects the keys of a range; 0 for all
     */
    record Deleted(byte[] key, byte[] rangeEnd, long lease, long count) implements Change {
        public boolean isRange() {
            return rangeEnd.length > 0;
        }

        /** Whether it deletes a key of its range that has this lease. */
        public boolean selects(long leaseOfKey) {
            return !isRange() || lease == 0 || lease == leaseOfKey;
        }

        @Override
        public long bytes() {
            return (long) key.length + rangeEnd.length;
        }
    }

    /**
     * What a follower has seen.
     *
     * @param millis the time of the node that has received it; 0 if there is no report
     * @param obstacles what prevents a cut-over now
     * @param comparedRevision the revision at which both stores were found equal; 0 for none
     * @param failure why the copy is unusable; empty if it is not
     * @param sourceCompacted a revision up to which etcd has compacted
     */
    record Report(
            long millis,
            long sourceRevision,
            long lagMillis,
            List<String> obstacles,
            long comparedRevision,
            String failure,
            long sourceCompacted)
            implements FollowOperation {
        private static final int MAX_OBSTACLES = 16;
        private static final int LONGEST_TEXT = 500;

        /** Shortens the texts, because the state keeps them, and removes what a terminal would obey. */
        public Report {
            obstacles =
                    obstacles.stream().limit(MAX_OBSTACLES).map(Report::plain).toList();
            failure = plain(failure);
        }

        private static String plain(String text) {
            return text.substring(0, Math.min(text.length(), LONGEST_TEXT)).replaceAll("[\\p{Cc}\\p{Cs}]", " ");
        }
    }
}
