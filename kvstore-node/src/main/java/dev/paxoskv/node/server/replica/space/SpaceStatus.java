package dev.paxoskv.node.server.replica.space;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;

/**
 * The space for a member's data.
 *
 * @param state whether it accepts more data
 * @param freeBytes the free space on the volume
 * @param usedBytes the size of the data, without parts that later checkpoints overwrite and without the reserve file
 * @param quotaBytes the limit for the size of the data; 0 for none
 * @param reserveBytes the space reserved for deletes, compaction, checkpoints and restarts
 * @param fullMembers the members without space for more data, as far as this member knows; may include itself
 */
public record SpaceStatus(
        State state, long freeBytes, long usedBytes, long quotaBytes, long reserveBytes, List<MemberId> fullMembers) {

    /** A member without a limit, or without a measurement. */
    public static final SpaceStatus UNLIMITED = new SpaceStatus(State.OK, 0, 0, 0, 0, List.of());

    /** Copies the members. */
    public SpaceStatus {
        fullMembers = List.copyOf(fullMembers);
    }

    /** Whether this member is full, or may be soon: the space up to the limit is smaller than the reserve. */
    public boolean isNearlyFull() {
        return usedBytes > quotaBytes - reserveBytes;
    }

    /** Whether a member accepts more data. */
    public enum State {
        /** It has space. */
        OK,
        /** It has no space for more data. It still votes and applies the log; its writes use the reserve. */
        NO_SPACE,
        /** It has no space for the log either: it lags until there is space, and serves only stale reads. */
        STALLED
    }
}
