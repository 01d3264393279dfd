package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.client.model.Cluster;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answer of {@code GET /cluster/status}: all members, as one of them has collected them. */
public record StatusReport(
        @Nullable String clusterId,
        String collectedBy,
        String health,
        Cluster.@Nullable Leader leader,
        Cluster.Ballot ballot,
        int voters,
        int reachableVoters,
        int quorum,
        long revision,
        @Nullable History history,
        @Nullable Undo undo,
        List<Alarm> alarms,
        List<Alarm> notices,
        List<Reported> members) {
    public record History(long oldestRevision, @Nullable Instant oldestTime) {}

    public record Undo(
            long oldestRevision, @Nullable Instant oldestTime, String limitedBy, String reason, long bytes) {}

    public record Reported(
            String memberId,
            String name,
            String role,
            String peerAddress,
            String httpAddress,
            String grpcAddress,
            boolean reachable,
            @Nullable String error,
            @Nullable Placed placement,
            @Nullable Own status) {}

    public record Own(@JsonUnwrapped MemberStatus report, long lag) {}
}
