package dev.paxoskv.client.internal.wire;

import java.util.List;

/**
 * The answer of {@code GET /admin/follow}. A cluster that has never followed an etcd is live, with the attempt 0.
 *
 * @param phase following, sealed or live
 * @param finalRevision the last revision of the fenced etcd; 0 until this attempt has copied it
 * @param reportAgeMillis -1 before the first report of a follower
 * @param failure why the copy is unusable; empty if it is usable
 */
public record FollowProgress(
        String phase,
        long attempt,
        long finalRevision,
        boolean disarmed,
        boolean holdsLeases,
        long revision,
        long lagMillis,
        long reportAgeMillis,
        long comparedRevision,
        String failure,
        List<String> obstacles) {}
