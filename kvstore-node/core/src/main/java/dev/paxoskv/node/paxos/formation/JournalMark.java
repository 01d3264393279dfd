package dev.paxoskv.node.paxos.formation;

import dev.paxoskv.node.paxos.model.MemberId;

/**
 * Says that the journal of a member was durable up to a position. It stays true, however late it arrives.
 *
 * @param writer the random id of the process that wrote the last batch before the position, or {@link #UNKNOWN_WRITER}
 */
public record JournalMark(MemberId member, long position, long writer) {

    /** Stands for any writer. */
    public static final long UNKNOWN_WRITER = 0;
}
