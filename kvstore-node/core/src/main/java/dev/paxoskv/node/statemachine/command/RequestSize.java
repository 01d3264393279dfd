package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.feature.FeatureLevel;

/**
 * The largest request that a node admits. Unlike {@link Limits}, it never decides the result of a command in the log.
 *
 * @param bytes the total size of its keys and values
 * @param operations the number of compares, or of operations in a branch, of a transaction
 */
public record RequestSize(int bytes, int operations) {

    /** The defaults of etcd. */
    public static final RequestSize DEFAULT = new RequestSize(3 << 19, 128);

    /** What each member applies from {@link FeatureLevel#LARGE_REQUESTS} on. A change needs another feature level. */
    public static final RequestSize MOST = new RequestSize(10 << 20, 16_384);

    private static final int ENCODING_BYTES = 512 << 10;

    /** The encoding of a compare and of an operation in each branch, without keys and values. */
    private static final int OPERATION_BYTES = 3 * 64;

    /** Returns the lower of each limit. */
    public RequestSize atMost(RequestSize other) {
        return new RequestSize(Math.min(bytes, other.bytes), Math.min(operations, other.operations));
    }

    /** Returns the higher of each limit. */
    public RequestSize atLeast(RequestSize other) {
        return new RequestSize(Math.max(bytes, other.bytes), Math.max(operations, other.operations));
    }

    /** The limit for a request in protobuf: at least 2 MiB. */
    public int messageBytes() {
        RequestSize size = atLeast(DEFAULT);
        return size.bytes + ENCODING_BYTES + OPERATION_BYTES * (size.operations - DEFAULT.operations);
    }

    /** The limit for a request in JSON, which base64 and the names of fields make longer. */
    public int jsonBytes() {
        return 2 * messageBytes();
    }
}
