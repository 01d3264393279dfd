package dev.paxoskv.node.statemachine.command;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A command's operation on the state. Immutable; arrays are shared and must not be changed.
 *
 * <p>{@code key} and {@code rangeEnd} have the same meaning as in etcd. An empty end stands for a single key, and a single
 * zero byte for all keys from {@code key} on. Any other end stands for the keys from {@code key} to the end, exclusive,
 * which are none if the end is not after the key.
 */
public sealed interface Operation
        permits Operation.TxnOperation,
                Operation.Compact,
                Operation.TokenWrite,
                Operation.OpenSession,
                Operation.OpenClientSession,
                Operation.SessionWrite,
                Operation.LeaseOperation,
                Operation.OnBehalf,
                Operation.QuotaOperation,
                Operation.ClassOperation,
                Operation.AuthOperation,
                Operation.SetFence,
                FollowOperation {

    /** The operations that are allowed inside a transaction. */
    sealed interface TxnOperation extends Operation permits Put, DeleteRange, Range, Txn {}

    /**
     * Sets a key.
     *
     * @param lease the lease to attach the key to; 0 detaches it
     * @param prevKv whether the reply contains the previous version
     * @param ignoreValue keep the key's current value; the key must exist, and {@code value} must be empty
     * @param ignoreLease keep the key's current lease; the key must exist, and {@code lease} must be 0
     */
    record Put(byte[] key, byte[] value, long lease, boolean prevKv, boolean ignoreValue, boolean ignoreLease)
            implements TxnOperation {

        /** Sets a key without any of the options. */
        public static Put of(byte[] key, byte[] value) {
            return new Put(key, value, 0, false, false, false);
        }

        /** Whether the put keeps the current value or lease of the key. */
        public boolean keepsSomething() {
            return ignoreValue || ignoreLease;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Put that
                    && lease == that.lease
                    && prevKv == that.prevKv
                    && ignoreValue == that.ignoreValue
                    && ignoreLease == that.ignoreLease
                    && Arrays.equals(key, that.key)
                    && Arrays.equals(value, that.value);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(key) + Arrays.hashCode(value);
        }
    }

    /**
     * Deletes keys. If there are no keys to delete, the revision does not change.
     *
     * @param prevKv whether the reply contains the deleted versions
     */
    record DeleteRange(byte[] key, byte[] rangeEnd, boolean prevKv) implements TxnOperation {

        /** Deletes one key. */
        public static DeleteRange of(byte[] key) {
            return new DeleteRange(key, new byte[0], false);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof DeleteRange that
                    && prevKv == that.prevKv
                    && Arrays.equals(key, that.key)
                    && Arrays.equals(rangeEnd, that.rangeEnd);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(key) + Arrays.hashCode(rangeEnd);
        }
    }

    /**
     * Reads the keys of a range at a revision: filtered by the bounds, sorted, and limited. The count
     * in the reply ignores filters and limit. A sort target other than the key with the order {@code NONE} sorts
     * ascending. In that case, the limit (plus one) is first applied in key order, like in etcd.
     *
     * @param limit the maximum number of keys; 0 or less for all
     * @param revision the revision to read at; 0 or less for the current one
     * @param keysOnly omit the values
     * @param countOnly omit the keys as well
     */
    record Range(
            byte[] key,
            byte[] rangeEnd,
            long limit,
            long revision,
            SortOrder sortOrder,
            SortTarget sortTarget,
            boolean keysOnly,
            boolean countOnly,
            Bounds bounds)
            implements TxnOperation {

        /** Reads one key. */
        public static Range of(byte[] key) {
            return of(key, new byte[0]);
        }

        /** Reads all keys of a range at the current revision. */
        public static Range of(byte[] key, byte[] rangeEnd) {
            return new Range(key, rangeEnd, 0, 0, SortOrder.NONE, SortTarget.KEY, false, false, Bounds.NONE);
        }

        /** Returns this read with another limit. */
        public Range withLimit(long newLimit) {
            return new Range(key, rangeEnd, newLimit, revision, sortOrder, sortTarget, keysOnly, countOnly, bounds);
        }

        /** Returns this read at another revision. */
        public Range withRevision(long newRevision) {
            return new Range(key, rangeEnd, limit, newRevision, sortOrder, sortTarget, keysOnly, countOnly, bounds);
        }

        /** Returns this read in another order. */
        public Range withSort(SortOrder order, SortTarget target) {
            return new Range(key, rangeEnd, limit, revision, order, target, keysOnly, countOnly, bounds);
        }

        /** Returns this read without values. */
        public Range withKeysOnly() {
            return new Range(key, rangeEnd, limit, revision, sortOrder, sortTarget, true, countOnly, bounds);
        }

        /** Returns this read for the count only. */
        public Range withCountOnly() {
            return new Range(key, rangeEnd, limit, revision, sortOrder, sortTarget, keysOnly, true, bounds);
        }

        /** Returns this read with other bounds. */
        public Range withBounds(Bounds newBounds) {
            return new Range(key, rangeEnd, limit, revision, sortOrder, sortTarget, keysOnly, countOnly, newBounds);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Range that
                    && limit == that.limit
                    && revision == that.revision
                    && sortOrder == that.sortOrder
                    && sortTarget == that.sortTarget
                    && keysOnly == that.keysOnly
                    && countOnly == that.countOnly
                    && bounds.equals(that.bounds)
                    && Arrays.equals(key, that.key)
                    && Arrays.equals(rangeEnd, that.rangeEnd);
        }

        @Override
        public int hashCode() {
            return 31 * (31 * Arrays.hashCode(key) + Arrays.hashCode(rangeEnd)) + Long.hashCode(revision);
        }
    }

    /** The least and the greatest revisions of the last write and of the creation of a key; 0 for any. */
    record Bounds(long minMod, long maxMod, long minCreate, long maxCreate) {
        public static final Bounds NONE = new Bounds(0, 0, 0, 0);

        /** Whether all keys are within these bounds. */
        public boolean isNone() {
            return (minMod | maxMod | minCreate | maxCreate) == 0;
        }
    }

    /** The sort direction of a range. */
    enum SortOrder {
        NONE,
        ASCEND,
        DESCEND
    }

    /** The field by which a range is sorted. */
    enum SortTarget {
        KEY,
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        VALUE
    }

    /**
     * Executes {@code success} if all conditions hold, else {@code failure}. All conditions, including those of nested
     * transactions, see the state before the transaction. Operations run in order, and a range sees earlier puts. All
     * changes share one revision.
     */
    record Txn(List<Compare> compare, List<TxnOperation> success, List<TxnOperation> failure) implements TxnOperation {

        /** The maximum depth of nested transactions, including the outermost. The log has no deeper ones. */
        public static final int MAX_DEPTH = 16;

        public Txn {
            compare = List.copyOf(compare);
            success = List.copyOf(success);
            failure = List.copyOf(failure);
        }

        /** Whether no branch can change anything, so that a {@code ReadView} can answer it. */
        public boolean isReadOnly() {
            return success.stream().allMatch(Txn::isRead) && failure.stream().allMatch(Txn::isRead);
        }

        private static boolean isRead(TxnOperation operation) {
            return switch (operation) {
                case Range _ -> true;
                case Txn inner -> inner.isReadOnly();
                case Put _, DeleteRange _ -> false;
            };
        }
    }

    /** Deletes the history below {@code revision}. The current revision does not change. */
    record Compact(long revision) implements Operation {}

    /**
     * Sets a key, or deletes it if the value is empty, if {@code token} is the next revision. This uses up the token: the
     * revision increases even if there was nothing to delete.
     */
    record TokenWrite(byte[] key, byte[] value, long token) implements Operation {

        @Override
        public boolean equals(Object other) {
            return other instanceof TokenWrite that
                    && token == that.token
                    && Arrays.equals(key, that.key)
                    && Arrays.equals(value, that.value);
        }

        @Override
        public int hashCode() {
            return 31 * (31 * Arrays.hashCode(key) + Arrays.hashCode(value)) + Long.hashCode(token);
        }
    }

    /**
     * Opens the session whose id the command has, for a member. It replaces that member's session if the incarnation is
     * higher. The command's sequence and mark are ignored.
     */
    record OpenSession(long memberId, long incarnation) implements Operation {}

    /** Grants a lease, and opens a client session with its id. A node draws the id at random, so no session is opened twice. */
    record OpenClientSession(GrantLease lease) implements Operation {}

    /**
     * An attempt of a write in a client session. The first one in the log is executed, and the others get its reply.
     *
     * @param digest the {@link RequestDigest} of the client's request, from which members may build different operations
     * @param lease is granted before the write, for a key with a TTL
     * @param write a {@link TxnOperation} or a {@link TokenWrite}
     */
    record SessionWrite(RequestId id, long digest, @Nullable GrantLease lease, Operation write) implements Operation {

        public SessionWrite {
            if (!canContain(write)) {
                throw new IllegalArgumentException("a client session has only operations on keys");
            }
        }

        public static boolean canContain(Operation write) {
            return write instanceof TxnOperation || write instanceof TokenWrite;
        }

        /** Returns the attempt that a command is, with or without a principal; null for other commands. */
        public static @Nullable SessionWrite in(Operation command) {
            Operation operation = command instanceof OnBehalf behalf ? behalf.operation() : command;
            return operation instanceof SessionWrite attempt ? attempt : null;
        }
    }

    /** Operations on leases. */
    sealed interface LeaseOperation extends Operation permits GrantLease, RevokeLease, KeepLeases, LeaseTime {}

    /**
     * Creates a lease.
     *
     * @param id its id, which must be unused and not 0
     * @param ttl its TTL in seconds; short ones are extended
     */
    record GrantLease(long id, long ttl) implements LeaseOperation {}

    /** Deletes a lease and the keys attached to it. */
    record RevokeLease(long id) implements LeaseOperation {}

    /** Renews leases: each gets its whole TTL again. */
    record KeepLeases(List<Long> ids) implements LeaseOperation {

        public KeepLeases {
            ids = List.copyOf(ids);
        }
    }

    /**
     * Sets the time that the leader measured. Leases whose deadline has passed expire; if there are many, some wait for the
     * next such command.
     *
     * @param time the lease time in milliseconds
     * @param seen {@code LeaseTable.renewals()}, read before the time was measured: later renewals count from a later time
     */
    record LeaseTime(long time, long seen) implements LeaseOperation {}

    /**
     * An operation of a client that has logged in. The state machine executes it if the principal is permitted to do it at this
     * slot of the log.
     *
     * @param operation not of this kind itself
     */
    record OnBehalf(Principal principal, Operation operation) implements Operation {

        public OnBehalf {
            if (operation instanceof OnBehalf) {
                throw new IllegalArgumentException("an operation has one principal");
            }
        }
    }

    /**
     * Sets or removes the fence, which stops all writes, and the renewal and expiry of leases. A repetition changes nothing.
     *
     * @param id names the fence, and is not 0. etcd's clients see it as the member id of an alarm
     */
    record SetFence(long id, boolean on) implements Operation {}

    /** Changes a {@code Quota}. */
    sealed interface QuotaOperation extends Operation permits SetQuota, RemoveQuota {

        /** The prefix of the quota's keys; empty for all keys. */
        byte[] prefix();
    }

    /**
     * Limits the keys with a prefix. A command counts a limited number of the existing keys. Repeat it until {@link
     * Reply.QuotaReply#counted()}.
     *
     * @param maxKeys the maximum number of keys; 0 for any
     * @param maxBytes the maximum size of the keys and their current values; 0 for any
     */
    record SetQuota(byte[] prefix, long maxKeys, long maxBytes) implements QuotaOperation {

        @Override
        public boolean equals(Object other) {
            return other instanceof SetQuota that
                    && maxKeys == that.maxKeys
                    && maxBytes == that.maxBytes
                    && Arrays.equals(prefix, that.prefix);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(prefix) + Long.hashCode(maxKeys);
        }
    }

    /** Removes the limit of the keys with a prefix. */
    record RemoveQuota(byte[] prefix) implements QuotaOperation {

        @Override
        public boolean equals(Object other) {
            return other instanceof RemoveQuota that && Arrays.equals(prefix, that.prefix);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(prefix);
        }
    }

    /** Changes a {@link RequestClass}. */
    sealed interface ClassOperation extends Operation permits SetClass, RemoveClass {

        /** The name of the class. */
        String name();
    }

    /** Creates a class, or replaces the one with its name. */
    record SetClass(RequestClass rule) implements ClassOperation {

        @Override
        public String name() {
            return rule.name();
        }
    }

    /** Removes a class. */
    record RemoveClass(String name) implements ClassOperation {}

    /** An operation on users and roles. */
    sealed interface AuthOperation extends Operation
            permits SwitchAuth,
                    AddUser,
                    DeleteUser,
                    ChangePassword,
                    GrantRole,
                    RevokeRole,
                    AddRole,
                    DeleteRole,
                    GrantPermission,
                    RevokePermission,
                    AddTokenKey {}

    /** Decides whether clients have to log in. */
    record SwitchAuth(boolean on) implements AuthOperation {}

    /**
     * Creates a user without roles.
     *
     * @param password the hash of the password; empty for a user that never logs in with one
     */
    record AddUser(String name, byte[] password) implements AuthOperation {

        @Override
        public boolean equals(Object other) {
            return other instanceof AddUser that && name.equals(that.name) && Arrays.equals(password, that.password);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    /** Deletes a user. */
    record DeleteUser(String name) implements AuthOperation {}

    /** Gives a user another password, and ends the logins with the old one. */
    record ChangePassword(String name, byte[] password) implements AuthOperation {

        @Override
        public boolean equals(Object other) {
            return other instanceof ChangePassword that
                    && name.equals(that.name)
                    && Arrays.equals(password, that.password);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    /** Gives a user a role. */
    record GrantRole(String user, String role) implements AuthOperation {}

    /** Takes a role from a user. */
    record RevokeRole(String user, String role) implements AuthOperation {}

    /** Creates a role without permissions. */
    record AddRole(String name) implements AuthOperation {}

    /** Deletes a role, and takes it from all users. */
    record DeleteRole(String name) implements AuthOperation {}

    /** Adds a permission to a role, in the place of one for the same range. */
    record GrantPermission(String role, Permission permission) implements AuthOperation {}

    /** Removes a permission from a role. It is named by its exact range. */
    record RevokePermission(String role, byte[] key, byte[] rangeEnd) implements AuthOperation {

        @Override
        public boolean equals(Object other) {
            return other instanceof RevokePermission that
                    && role.equals(that.role)
                    && Arrays.equals(key, that.key)
                    && Arrays.equals(rangeEnd, that.rangeEnd);
        }

        @Override
        public int hashCode() {
            return 31 * role.hashCode() + Arrays.hashCode(key);
        }
    }

    /** Makes the public key known with which a node signs login tokens. */
    record AddTokenKey(byte[] publicKey) implements AuthOperation {

        @Override
        public boolean equals(Object other) {
            return other instanceof AddTokenKey that && Arrays.equals(publicKey, that.publicKey);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(publicKey);
        }
    }
}
