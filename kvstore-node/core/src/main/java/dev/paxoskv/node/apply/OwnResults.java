package dev.paxoskv.node.apply;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionInput.ApplyOutcome;
import dev.paxoskv.node.paxos.session.SessionInput.CommandResult;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Converts the results of this node's own commands for the core. */
public final class OwnResults {
    private OwnResults() {}

    /** Returns the results in the state for a session of this node: that it is open, and the replies; or that it is not open. */
    public static List<CommandResult<Reply>> kept(StateMachine machine, long session, MemberId self) {
        SortedMap<Long, Reply> replies = machine.kept(session);
        if (replies == null) {
            return List.of(new CommandResult<>(session, 0, new ApplyOutcome.SessionUnknown<>()));
        }
        long member = self.value();
        List<CommandResult<Reply>> kept = new ArrayList<>();
        kept.add(new CommandResult<>(
                session,
                0,
                new ApplyOutcome.Applied<>(new Reply.SessionReply(
                        machine.view().revision(), session, member, machine.incarnation(member)))));
        replies.forEach((sequence, reply) ->
                kept.add(new CommandResult<>(session, sequence, new ApplyOutcome.Applied<>(reply))));
        return List.copyOf(kept);
    }

    /** Returns the result of a command that was applied or rejected. */
    public static ApplyOutcome<Reply> outcome(StateMachine machine, Operation operation, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied(Reply reply, boolean repeated) -> new ApplyOutcome.Applied<>(reply);
            case Outcome.Rejected(Outcome.Reason reason) ->
                switch (reason) {
                    case UNKNOWN_SESSION, MEMBER_REMOVED -> new ApplyOutcome.SessionUnknown<>();
                    case BELOW_MARK -> new ApplyOutcome.BelowLowWaterMark<>();
                    case BEYOND_WINDOW, TOO_MANY_SESSIONS -> new ApplyOutcome.TableFull<>();
                    case STALE_INCARNATION ->
                        new ApplyOutcome.IncarnationTooLow<>(
                                operation instanceof Operation.OpenSession open
                                        ? machine.incarnation(open.memberId())
                                        : 0);
                };
        };
    }
}
