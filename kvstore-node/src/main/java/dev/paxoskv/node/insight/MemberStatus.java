package dev.paxoskv.node.insight;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member reports about itself. Ids are 16 hexadecimal digits.
 *
 * @param leaderId the member that it follows
 * @param ballot the ballot that it has promised
 * @param archiver null unless an archiver has read its log
 */
public record MemberStatus(
        String role,
        String state,
        String detail,
        boolean ready,
        String version,
        long uptimeMillis,
        @Nullable String leaderId,
        Promise ballot,
        long commitIndex,
        long appliedIndex,
        long revision,
        Space space,
        List<RoundTrip> roundTrips,
        int watchers,
        @Nullable Archiver archiver,
        Counters counters) {

    public record Promise(long round, String memberId) {}

    public record Space(String state, long freeBytes, long usedBytes, long quotaBytes, long reserveBytes) {}

    public record RoundTrip(String memberId, double millis) {}

    public record Archiver(
            long archivedIndex,
            long seenMillisAgo,
            @Nullable String error) {}

    /** The requests of its clients, and the syncs of its journal, since its start. */
    public record Counters(
            long reads,
            long writes,
            long failures,
            long requestMicros,
            long syncs,
            long syncMicros,
            List<Bucket> latency) {}

    /** The requests that took at most this long, and are in no earlier bucket. */
    public record Bucket(@Nullable Double leMillis, long count) {}

    boolean leads() {
        return role.equals("leader");
    }
}
