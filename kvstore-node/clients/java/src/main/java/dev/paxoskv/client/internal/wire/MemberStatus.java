package dev.paxoskv.client.internal.wire;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.NUMBER;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.paxoskv.client.model.Cluster;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member reports about itself, to clients and to other members.
 *
 * @param leaderId the member that it follows
 * @param ballot the ballot that it has promised
 * @param archiver null unless an archiver has read its log
 * @param election the last one that it has seen, with the reason from its own view
 */
public record MemberStatus(
        String role,
        String state,
        String detail,
        boolean ready,
        String version,
        long uptimeMillis,
        @Nullable String leaderId,
        Cluster.Ballot ballot,
        long commitIndex,
        long appliedIndex,
        long revision,
        Space space,
        List<RoundTrip> roundTrips,
        int watchers,
        @Nullable Archiver archiver,
        @Nullable Election election,
        @Nullable Security security,
        @Nullable Placed placement,
        Counters counters) {

    public record Space(
            String state,
            long freeBytes,
            long usedBytes,
            long quotaBytes,
            long reserveBytes,
            @Nullable Shares shares) {}

    /** What the used space holds. The history is the old versions that are not compacted, and the rest is dead. */
    public record Shares(long dataBytes, long historyBytes, long logBytes, long deadBytes, boolean lacksMemory) {
        /** Versions that no checkpoint has written yet are only in the log, and count as data or history. */
        public static Shares of(long used, long data, long history, long log, boolean lacksMemory) {
            long ofData = Math.min(used, data);
            long ofHistory = Math.clamp(history, 0, used - ofData);
            long ofLog = Math.min(used - ofData - ofHistory, log);
            return new Shares(ofData, ofHistory, ofLog, used - ofData - ofHistory - ofLog, lacksMemory);
        }
    }

    public record Election(long round, String reason, long millisAgo) {}

    /** Whether it serves other machines without authentication, and when its TLS files expire, if it has them. */
    public record Security(
            boolean openAccess,
            @JsonFormat(shape = NUMBER) @Nullable Long certificateMillisLeft,
            @JsonFormat(shape = NUMBER) @Nullable Long crlMillisLeft,
            @Nullable List<Certificate> certificates) {
        public static final Security UNKNOWN = new Security(false, null, null, null);
    }

    /**
     * A certificate that the member presents or trusts.
     *
     * @param use what it is loaded for
     * @param fingerprint its SHA-256 in hex
     * @param expires in RFC 3339
     */
    public record Certificate(String use, String subject, String issuer, String fingerprint, String expires) {}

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

    public boolean leads() {
        return role.equals("leader");
    }
}
