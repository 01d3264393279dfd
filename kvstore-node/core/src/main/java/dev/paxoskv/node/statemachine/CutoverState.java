package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.Change;
import dev.paxoskv.node.statemachine.command.FollowOperation.Evidence;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.Written;
import dev.paxoskv.node.statemachine.command.Survey;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * What a cluster remembers for its cut-over, from feature level 16 on. Immutable.
 *
 * @param disarmed whether the fence of the current attempt was seen broken
 * @param holdsLeases whether the cluster is live while etcd may still renew the copied leases
 * @param mostPuts the most puts in one copied revision, which shows the limits that the clients need
 * @param mostPutBytes the same for the size of their keys and values
 */
public record CutoverState(Survey survey, boolean disarmed, boolean holdsLeases, long mostPuts, long mostPutBytes) {
    static final CutoverState NONE = new CutoverState(Survey.NONE, false, false, 0, 0);

    CutoverState with(Evidence seen) {
        return new CutoverState(
                seen.survey().equals(Survey.NONE) ? survey : seen.survey(),
                disarmed || seen.disarmed(),
                holdsLeases && !seen.stopped(),
                mostPuts,
                mostPutBytes);
    }

    CutoverState with(ApplyRevisions copy) {
        long puts = mostPuts;
        long bytes = mostPutBytes;
        for (List<Change> revision : copy.revisions()) {
            LongSummaryStatistics sizes = revision.stream()
                    .filter(Written.class::isInstance)
                    .mapToLong(Change::bytes)
                    .summaryStatistics();
            puts = Math.max(puts, sizes.getCount());
            bytes = Math.max(bytes, sizes.getSum());
        }
        return new CutoverState(survey, disarmed, holdsLeases, puts, bytes);
    }

    /** Returns the state at the start of another phase. */
    CutoverState entering(Phase phase) {
        return new CutoverState(survey, false, phase == Phase.LIVE, mostPuts, mostPutBytes);
    }
}
