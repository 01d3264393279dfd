package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.store.StateHash;

/**
 * The maximum sizes of commands, replies and the session table.
 *
 * <p>The limits determine the results of commands. So all members of a cluster must have the same ones, and they may only
 * change together with the cluster's feature level. They are part of {@code StateMachine.chainHash()}, so a member with
 * other limits is detected at the first comparison. {@link ReplayRules} derives the limits of each level from them.
 *
 * @param maxKeyBytes the size of a key or of a range's end
 * @param maxValueBytes the size of a value
 * @param maxRequestBytes the total size of the keys and values of a command, and that of the stored values that it writes again
 * @param maxTxnOperations the number of compares, or of operations in a branch, of a transaction; nested transactions share
 *     the limit of the outer one
 * @param maxTxnTotalOperations the number of compares and operations of a transaction, including nested ones
 * @param maxSessions the number of members with a session
 * @param maxKeptReplies how far a command's sequence may be ahead of its session's mark
 * @param maxKeptReplyBytes the basis for the size of a session's kept replies above which further commands fail
 * @param maxReplyBytes the basis for the size of the reply of a command in the log
 * @param maxExaminedKeys the number of keys that a command in the log may examine; a range delete outside a transaction is
 *     exempt. A range at an older revision also examines each change since then
 * @param maxReadBytes the size of the reply of a read of a {@code ReadView}; the only limit that may differ between members
 */
public record Limits(
        int maxKeyBytes,
        int maxValueBytes,
        int maxRequestBytes,
        int maxTxnOperations,
        int maxTxnTotalOperations,
        int maxSessions,
        int maxKeptReplies,
        long maxKeptReplyBytes,
        long maxReplyBytes,
        long maxExaminedKeys,
        long maxReadBytes) {

    /**
     * The total size of the stored values that the conditions and ranges of a command may examine. It is enough for 128
     * conditions on values of 1.5 MiB.
     */
    static final long MAX_EXAMINED_BYTES = 256L << 20;

    /** A read-only transaction of a view may examine more bytes by this factor. */
    private static final int READ_BYTES_FACTOR = 16;

    /** A transaction has compares and two branches. */
    private static final int TXN_LISTS = 3;

    /** A read of a view does not delay the log, so it may examine more keys by this factor. */
    private static final int READ_FACTOR = 100;

    /** A read of a view may read this number of ranges at any older revision, and more at newer ones. */
    private static final int PAST_RANGES_OF_READ = 16;

    /** The maximum of {@link #maxKeptReplies()}. */
    public static final int LONGEST_WINDOW = 1 << 20;

    /** The same limits as etcd's, if it has them: requests of 1.5 MiB, transactions of 128 operations. */
    public static final Limits DEFAULT = new Limits(
            64 << 10,
            RequestSize.DEFAULT.bytes(),
            RequestSize.DEFAULT.bytes(),
            RequestSize.DEFAULT.operations(),
            8192,
            1024,
            1 << 16,
            64L << 20,
            32L << 20,
            100_000,
            512L << 20);

    public Limits {
        requirePositive(maxKeyBytes, "maxKeyBytes");
        requirePositive(maxValueBytes, "maxValueBytes");
        requirePositive(maxRequestBytes, "maxRequestBytes");
        requirePositive(maxTxnOperations, "maxTxnOperations");
        requirePositive(maxTxnTotalOperations, "maxTxnTotalOperations");
        requirePositive(maxSessions, "maxSessions");
        requirePositive(maxKeptReplies, "maxKeptReplies");
        requirePositive(maxKeptReplyBytes, "maxKeptReplyBytes");
        requirePositive(maxReplyBytes, "maxReplyBytes");
        requirePositive(maxExaminedKeys, "maxExaminedKeys");
        requirePositive(maxReadBytes, "maxReadBytes");
        if (maxKeptReplies > LONGEST_WINDOW) {
            throw new IllegalArgumentException(
                    "maxKeptReplies must be at most " + LONGEST_WINDOW + ", not " + maxKeptReplies);
        }
    }

    /** Returns the same limits with another maximum for the reply of a read. */
    public Limits withMaxReadBytes(long bytes) {
        return new Limits(
                maxKeyBytes,
                maxValueBytes,
                maxRequestBytes,
                maxTxnOperations,
                maxTxnTotalOperations,
                maxSessions,
                maxKeptReplies,
                maxKeptReplyBytes,
                maxReplyBytes,
                maxExaminedKeys,
                bytes);
    }

    /** Returns the same limits for requests of another size. The result has another {@link #fingerprint()}. */
    public Limits with(RequestSize size) {
        return new Limits(
                maxKeyBytes,
                size.bytes(),
                size.bytes(),
                size.operations(),
                Math.max(maxTxnTotalOperations, TXN_LISTS * size.operations()),
                maxSessions,
                maxKeptReplies,
                maxKeptReplyBytes,
                maxReplyBytes,
                maxExaminedKeys,
                maxReadBytes);
    }

    /** Returns the limits of a range of a view. It reads each value once, so the size of the store limits their bytes. */
    public CommandBudget readBudget() {
        return readBudget(Long.MAX_VALUE);
    }

    /** Returns the limits of a read-only transaction of a view. */
    public CommandBudget readTxnBudget() {
        return readBudget(MAX_EXAMINED_BYTES * READ_BYTES_FACTOR);
    }

    private CommandBudget readBudget(long values) {
        long keys = maxExaminedKeys * READ_FACTOR;
        return new CommandBudget(maxReadBytes, keys, values, 0, keys / PAST_RANGES_OF_READ);
    }

    /**
     * Returns a number that identifies the limits, the same in every process (unlike a record's hash code).
     * {@link #maxExaminedKeys()} is not included: the hashes in stored data were made without it.
     */
    public long fingerprint() {
        return new StateHash(0)
                .add(maxKeyBytes)
                .add(maxValueBytes)
                .add(maxRequestBytes)
                .add(maxTxnOperations)
                .add(maxTxnTotalOperations)
                .add(maxSessions)
                .add(maxKeptReplies)
                .add(maxKeptReplyBytes)
                .add(maxReplyBytes)
                .value();
    }

    private static void requirePositive(long value, String name) {
        if (value <= 0) {
            throw new IllegalArgumentException(name + " must be positive, not " + value);
        }
    }
}
