package dev.paxoskv.operator.takeover;

import dev.paxoskv.operator.job.JobProgress;
import java.util.Map;

/**
 * All that decides the next step. The stage is read last, so it includes the effects of each job that has ended.
 *
 * @param attempted whether a cut-over has ever sealed the cluster
 * @param obstructed whether something prevents a new cut-over
 */
record TakeoverObservation(
        Stage stage,
        boolean attempted,
        Request request,
        boolean obstructed,
        Etcd etcd,
        Moved services,
        Map<Task, Run> jobs) {

    /** What the cluster has committed. */
    enum Stage {
        FOLLOWING,
        /** The copy can never be used. */
        UNUSABLE,
        SEALED,
        /** Sealed, with the last revision of the fenced etcd. */
        COPIED,
        /** Sealed, and the fence was broken. */
        DISARMED,
        /** Accepts writes, and holds the copied leases. */
        LIVE,
        COMPLETE;

        boolean isLive() {
            return this == LIVE || this == COMPLETE;
        }

        boolean isSealed() {
            return this == SEALED || this == COPIED || this == DISARMED;
        }
    }

    enum Request {
        NONE,
        DRY_RUN,
        CUTOVER
    }

    /** How many Services lead to the cluster. */
    enum Moved {
        NONE,
        SOME,
        ALL
    }

    /** What the operator has recorded in etcd's StatefulSet. */
    enum Hold {
        FREE,
        /** The operator may stop it, and knows how many pods to start again. */
        MARKED,
        /** No new pod can start. The takeover only goes forward. */
        RETIRED,
        /** There is no StatefulSet. */
        MISSING
    }

    /**
     * etcd's StatefulSet.
     *
     * @param restartable whether it would return from a stop with its data, although it is fenced
     * @param active whether it wants pods, or has one that is not being deleted
     * @param down whether no pod runs, and none is about to be created
     */
    record Etcd(Hold hold, boolean restartable, boolean active, boolean down) {}

    /**
     * A job.
     *
     * @param current whether the operator would create it with the same input now
     * @param rested whether it has ended long enough ago to be repeated
     */
    record Run(JobProgress.End end, boolean current, boolean rested) {}

    boolean isRunning(Task task) {
        Run run = jobs.get(task);
        return run != null && run.end() == JobProgress.End.NOT_YET;
    }
}
