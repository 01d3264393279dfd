package dev.paxoskv.node.simulation.oracles;

import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.clients.Call;
import java.util.EnumSet;
import java.util.Set;

/**
 * Checks a run without faults: no message is lost, and a process stops only after it has transferred its leadership and
 * answered all clients. No call of a client may fail or stay unanswered, and every transfer to a voter must succeed. No
 * change may have an unknown outcome, and a member may become the leader only through a transfer.
 */
public final class NoFaultOracle {
    /** The reasons for which a change may have to wait. */
    private static final Set<Reason> NOT_YET =
            EnumSet.of(Reason.BUSY, Reason.NOT_CAUGHT_UP, Reason.EPOCH_MOVED, Reason.UNSAFE, Reason.FEATURE_LEVEL);

    private boolean hasBegun;
    private int transfers;
    private int leaderships;

    /** Starts the checks. There must be a leader. */
    public void begin() {
        hasBegun = true;
    }

    /** Whether the checks have started. */
    public boolean hasBegun() {
        return hasBegun;
    }

    /** A client's call has ended. */
    public void ended(Call call) {
        Violation.require(!hasBegun || call.end == Call.End.ANSWERED, "peace", () -> "not answered: " + call);
    }

    /** An administrator requests a leadership transfer. */
    public void transfers() {
        transfers++;
    }

    /** A leadership transfer has ended. */
    public void transferred(String target, ChangeOutcome outcome) {
        Violation.require(
                outcome instanceof ChangeOutcome.Done, "peace", () -> "transfer to " + target + ": " + outcome);
    }

    /** A valid change has ended. */
    public void changed(String change, ChangeOutcome outcome) {
        boolean waits =
                outcome instanceof ChangeOutcome.Rejected(Reason reason, String text) && NOT_YET.contains(reason);
        Violation.require(waits || outcome instanceof ChangeOutcome.Done, "peace", () -> change + ": " + outcome);
    }

    /** A member becomes the leader. */
    public void leads(String node) {
        if (hasBegun) {
            leaderships++;
            Violation.require(
                    leaderships <= transfers,
                    "peace",
                    () -> node + " is leader number " + leaderships + ", but there were " + transfers + " transfers");
        }
    }
}
