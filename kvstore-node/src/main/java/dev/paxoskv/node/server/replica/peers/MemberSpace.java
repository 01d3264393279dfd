package dev.paxoskv.node.server.replica.peers;

/**
 * What a member has room for, as it reports it to other members.
 *
 * @param isFull whether it has no space for more data
 * @param usedBytes the size of its data; 0 if unknown
 * @param requestBytes the size of the largest request that it allows; 0 if unknown
 * @param txnOperations the operations of the largest transaction that it allows; 0 if unknown
 */
public record MemberSpace(boolean isFull, long usedBytes, int requestBytes, int txnOperations) {

    /** A member that has space, without details. */
    public static final MemberSpace ROOM = new MemberSpace(false, 0);

    /** Creates a report of the volume only. */
    public MemberSpace(boolean isFull, long usedBytes) {
        this(isFull, usedBytes, 0, 0);
    }
}
