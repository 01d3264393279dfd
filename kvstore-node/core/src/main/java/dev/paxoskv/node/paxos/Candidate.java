package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Message.Prepare;
import dev.paxoskv.node.paxos.message.Message.Promise;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.MemberId;
import org.jspecify.annotations.Nullable;

/**
 * This node's part in Phase 1 of its ballot. It asks for promises until a majority has promised. Then it fetches the values
 * that a promising member knows to be chosen: nothing is proposed before they have arrived.
 *
 * <p>It continues to ask while the node leads, if a later configuration or a faulty slot needs more promises.
 */
final class Candidate {
    private static final int MOST_DOUBLINGS = 4;

    private final Tuning tuning;
    private final Outbox outbox;
    private final Learner learner;
    private final Configurations configurations;
    private final PhaseOne phaseOne;
    private boolean hasMajority;
    private boolean fetching;

    /** When Phase 1 last made progress. */
    private long progressedAt;

    private long askedAt;

    Candidate(Tuning tuning, Outbox outbox, Learner learner, Configurations configurations, Ballot ballot, long now) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.learner = learner;
        this.configurations = configurations;
        this.phaseOne = new PhaseOne(ballot, learner.chosenUpTo() + 1);
        this.progressedAt = now;
        this.askedAt = now;
    }

    /** The promises and the values in them. */
    PhaseOne phaseOne() {
        return phaseOne;
    }

    Prepare prepare() {
        return new Prepare(phaseOne.ballot(), phaseOne.from());
    }

    /** Records a promise. This node's own promise is the first one; when it is durable, the other members are asked. */
    void onPromise(MemberId from, Promise promise, long now) {
        boolean first = phaseOne.promisers().isEmpty();
        if (first && !from.equals(outbox.self())) {
            return; // no other member has been asked yet
        }
        if (phaseOne.onPromise(from, promise) && !hasMajority) {
            progressedAt = now;
        }
        learner.noteElsewhere(from, promise.chosenUpTo());
        if (first && phaseOne.promisers().contains(outbox.self())) {
            sendPrepare();
        }
    }

    /** Repeats the question to the members whose promise is missing, when it is time. */
    void askAgain(long now) {
        if (now - askedAt >= tuning.resendTicks() && phaseOne.promisers().contains(outbox.self())) {
            askedAt = now;
            sendPrepare();
        }
    }

    private void sendPrepare() {
        for (MemberId member : configurations.activeMembers(learner.chosenUpTo() + 1)) {
            if (!phaseOne.hasWholePromise(member) && !member.equals(outbox.self())) {
                outbox.send(member, prepare());
            }
        }
    }

    /** Whether a majority has promised. */
    boolean hasMajority() {
        return hasMajority;
    }

    /** Counts the promises again, because newly learned configurations change the set of required ones. */
    boolean checkMajority(long now) {
        if (!hasMajority && governing().isMajority(phaseOne.promisers())) {
            hasMajority = true;
            progressedAt = now;
        }
        return hasMajority;
    }

    /** Whether a promising member knows values to be chosen that this node does not have. */
    boolean isBehind() {
        return phaseOne.chosenUpTo() > learner.chosenUpTo();
    }

    /**
     * Returns the voter that has the missing values only in its snapshot; null if there is none. It should lead instead,
     * because clients would not be served while this node installs the snapshot.
     */
    @Nullable MemberId ownerOfSnapshot() {
        MemberId source = phaseOne.mostAdvanced();
        boolean isTruncated = phaseOne.truncatedUpTo() > learner.chosenUpTo();
        return isTruncated && source != null && governing().isVoter(source) && !source.equals(outbox.self())
                ? source
                : null;
    }

    /** Requests the missing values once. The learner continues with the next pages automatically. */
    void fetchMissing(long now) {
        MemberId source = phaseOne.mostAdvanced();
        if (source != null && !fetching) {
            fetching = true;
            learner.fetchFrom(source, now);
        }
    }

    /**
     * Whether Phase 1 has waited much longer than an election takes, for promises or values that no member delivers. A promise
     * waits for a disk, so its timeout doubles with each failed ballot, and is longer if this node's disk is slow.
     */
    boolean isStuck(long now, long failedBallots) {
        long timeout = 4L * tuning.electionTicks();
        if (!hasMajority) {
            timeout = Math.max(
                    timeout << Math.min(failedBallots, MOST_DOUBLINGS),
                    outbox.disk().patience(tuning));
        }
        boolean isLate = now - progressedAt > timeout;
        return isLate && (!hasMajority || learner.isStalled(now));
    }

    private Configuration governing() {
        return configurations.governing(learner.chosenUpTo() + 1);
    }
}
