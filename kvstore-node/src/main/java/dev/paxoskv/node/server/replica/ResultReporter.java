package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.apply.EntryApplier;
import dev.paxoskv.node.apply.OwnResults;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.paxos.session.SessionInput.ApplyOutcome;
import dev.paxoskv.node.paxos.session.SessionInput.CommandResult;
import dev.paxoskv.node.server.replica.core.CoreLoop;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Collects the results that concern the session of this node, and reports them to the core. Runs on the applier's thread. */
final class ResultReporter implements EntryApplier.Listener {
    /** More answers than these are worth waking the core's thread, so that this one can apply the next entries meanwhile. */
    private static final int FEW_RESULTS = 16;

    private final MemberId self;
    private final Supplier<StateMachine> machine;
    private final CoreLoop core;
    private final ReplicaListener listener;
    private List<CommandResult<Reply>> results = new ArrayList<>();

    ResultReporter(MemberId self, Supplier<StateMachine> machine, CoreLoop core, ReplicaListener listener) {
        this.self = self;
        this.machine = machine;
        this.core = core;
        this.listener = listener;
    }

    /** The state up to a slot is published. */
    void finished(long slot) {
        List<CommandResult<Reply>> group = results;
        results = new ArrayList<>();
        listener.applied(slot);
        if (group.size() <= FEW_RESULTS) {
            core.reportAndRun(new SessionInput.Applied<>(slot, group));
        } else {
            core.report(new SessionInput.Applied<>(slot, group));
        }
    }

    /** The state of a snapshot is published. Its results replace the collected ones. */
    void installed(SnapshotHeader header) {
        results = new ArrayList<>();
        listener.installed(header.slot());
        core.report(new SessionInput.Installed<>(
                header.slot(), header.configurations(), OwnResults.kept(machine.get(), core.ownSession(), self)));
    }

    @Override
    public void applied(Command command, Operation operation, Outcome outcome) {
        if (outcome instanceof Outcome.Applied(Reply reply, boolean repeated) && !repeated) {
            listener.executed(operation, reply);
        }
        if (command.session() == core.ownSession()) {
            results.add(new CommandResult<>(
                    command.session(), command.sequence(), OwnResults.outcome(machine.get(), operation, outcome)));
        }
    }

    @Override
    public void reconfigured(Configuration configuration) {
        if (configuration.isRemoved(self)) {
            results.add(new CommandResult<>(core.ownSession(), 0, new ApplyOutcome.SessionUnknown<>()));
        }
    }
}
