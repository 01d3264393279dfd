package dev.paxoskv.node.simulation.faults;

import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.List;
import java.util.function.Function;

/**
 * A defect that wraps a member's core. It can change the core's inputs and effects, what the disk stores, and what a
 * restart finds. Each process has its own object. {@link #NONE} has no defect.
 */
public interface Tamper {

    /** No defect. */
    Tamper NONE = new Tamper() {};

    /** Creates the defect of a process. */
    interface Factory {

        /** No defect anywhere. */
        Factory NONE = (genesis, self) -> Tamper.NONE;

        /** The defect of a process of this member. */
        Tamper tamper(Genesis genesis, MemberId self);
    }

    /** Runs instead of a step of the core; {@code core} is the original step. */
    default List<SessionEffect<Reply>> step(
            SessionInput<Reply> input, Function<SessionInput<Reply>, List<SessionEffect<Reply>>> core) {
        return core.apply(input);
    }

    /** Whether the disk really stores a record that it reports as durable. */
    default boolean keeps(LogRecord record) {
        return true;
    }

    /** Changes the records that a restart finds on the disk. */
    default Recovered recovered(Recovered recovered) {
        return recovered;
    }

    /** Whether a failed sync counts as successful. */
    default boolean ignoresFailedSync() {
        return false;
    }

    /** Whether the disk reads pages of the log without waiting for earlier writes. */
    default boolean readsPastQueuedWrites() {
        return false;
    }

    /** Whether a member with a damaged promise starts anyway, as if it had promised nothing. */
    default boolean ignoresDamagedPromise() {
        return false;
    }

    /** Whether the state machine forgets which commands it has applied. */
    default boolean forgetsCommands() {
        return false;
    }
}
