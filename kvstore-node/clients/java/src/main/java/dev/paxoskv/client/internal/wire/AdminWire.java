package dev.paxoskv.client.internal.wire;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.NUMBER;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.client.model.QuotaInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies and answers below {@code /admin}. */
public final class AdminWire {
    private AdminWire() {}

    /** A node in any state, with or without a cluster. */
    public record Status(
            String memberId,
            String name,
            String role,
            String state,
            String detail,
            boolean ready,
            long commitIndex,
            long appliedIndex,
            long revision,
            @JsonInclude @Nullable String clusterId,
            String membership,
            String peerAddress,
            String httpAddress,
            String grpcAddress,
            @JsonUnwrapped MemberList configuration,
            int featureLevel,
            String version,
            @Nullable Placed placement,
            @Nullable String excluded,
            @Nullable String detailCode,
            @Nullable Long snapshotReceivedBytes,
            @Nullable Long snapshotInstalledBytes) {}

    /** A missing field keeps its value. With an id, only that member accepts the request. */
    public record Place(
            @Nullable String memberId,
            @Nullable String zone,
            @Nullable String host,
            @Nullable Long leaderPriority) {}

    @Texts
    public record Bootstrap(String clusterId, String memberId) {}

    public record Formed(String clusterId, String memberId, long configEpoch) {}

    public record Scrub(boolean started) {}

    public record Compaction(long revision) {}

    public record Compacted(long compactRevision, long revision) {}

    public record Hash(String hash, long revision, long compactRevision, String memberId) {}

    public record QuotaList(List<QuotaInfo> quotas) {}

    public record ClassList(List<ClassRule> classes) {}

    /** A class of requests, in the list and as a body. A limit of 0 is none. */
    public record ClassRule(
            String name,
            List<String> users,
            List<String> roles,
            List<Bytes> prefixes,
            int weight,
            long maxRequestsPerSecond,
            long maxBytesPerSecond) {}

    /** The body that sets a class. A {@link ClassRule} is a valid one too. Each number has a default. */
    public record NewClass(
            @Nullable String name,
            List<String> users,
            List<String> roles,
            List<Bytes> prefixes,
            @JsonFormat(shape = NUMBER) @Nullable Long weight,
            @JsonFormat(shape = NUMBER) @Nullable Long maxRequestsPerSecond,
            @JsonFormat(shape = NUMBER) @Nullable Long maxBytesPerSecond) {}
}
