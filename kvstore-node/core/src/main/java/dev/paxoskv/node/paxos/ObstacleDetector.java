package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.paxos.model.Obstacle.Cause;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Obstacle} of a running member. Time alone is no evidence: during an election, or while all members apply a
 * large entry, a client would gain nothing elsewhere.
 */
final class ObstacleDetector {
    /** With ticks of 20 ms and the default heartbeat, an obstacle is lasting a second after the last progress. */
    private static final int LASTING_TICKS = 35;

    private final Tuning tuning;
    private final Election election;
    private final DiskLatency disk;
    private long applied;
    private long appliedElsewhere;
    private long stillTicks;
    private long obstructedTicks;
    private long relayedTicks;
    private long badLinkTicks;
    private @Nullable Obstacle obstacle;

    ObstacleDetector(Tuning tuning, Election election, DiskLatency disk) {
        this.tuning = tuning;
        this.election = election;
        this.disk = disk;
    }

    /** The obstacle at the last tick; null if there was none. */
    @Nullable Obstacle obstacle() {
        return obstacle;
    }

    /** The lasting fault of this member; null if it has none. */
    @Nullable Impairment impairment() {
        Cause lasting = obstacle != null && obstacle.lasting() ? obstacle.cause() : null;
        if (lasting == Cause.HUNG_DISK || disk.isHung(tuning)) {
            return Impairment.HUNG_DISK;
        }
        if (lasting == Cause.CUT_OFF) {
            return Impairment.CUT_OFF;
        }
        if (lasting == Cause.STANDSTILL) {
            return Impairment.STANDSTILL;
        }
        if (badLinkTicks >= LASTING_TICKS) {
            return Impairment.BAD_LINKS;
        }
        return relayedTicks >= LASTING_TICKS ? Impairment.RELAYED : null;
    }

    long applied() {
        return applied;
    }

    void onApplied(long slot) {
        if (slot > applied) {
            applied = slot;
            stillTicks = 0;
        }
    }

    void onAppliedElsewhere(long slot) {
        appliedElsewhere = Math.max(appliedElsewhere, slot);
    }

    void tick(Configuration configuration) {
        stillTicks = appliedElsewhere > applied ? stillTicks + 1 : 0;
        relayedTicks = election.relay() == null ? 0 : relayedTicks + 1;
        Cause cause = cause(configuration);
        badLinkTicks = election.hasWorseLinksThanOthers() ? badLinkTicks + 1 : 0;
        // bad links delay the state, but do not stop it
        obstructedTicks = cause == null || cause == Cause.BAD_LINKS ? 0 : obstructedTicks + 1;
        // the election allows for slow links and for peers that stall, and so do the streams
        boolean isCertain = cause != Cause.CUT_OFF || !election.isQuorumConnected();
        obstacle = cause == null ? null : new Obstacle(cause, isCertain && obstructedTicks >= LASTING_TICKS);
    }

    private @Nullable Cause cause(Configuration configuration) {
        if (election.isOverdue() && election.relay() == null) {
            return election.othersMayServe(configuration) ? Cause.CUT_OFF : null;
        }
        if (stillTicks <= tuning.overdueTicks()) {
            return election.hasWorseLinksThanOthers() ? Cause.BAD_LINKS : null;
        }
        return disk.pendingTicks() > tuning.overdueTicks() ? Cause.HUNG_DISK : Cause.STANDSTILL;
    }
}
