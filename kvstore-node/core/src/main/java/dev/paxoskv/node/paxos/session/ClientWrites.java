package dev.paxoskv.node.paxos.session;

import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Message.ForwardRejected;
import dev.paxoskv.node.paxos.message.Message.Rejection;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.session.SessionEffect.Failure;
import dev.paxoskv.node.paxos.session.SessionEffect.WriteOutcome;
import dev.paxoskv.node.paxos.session.SessionEffect.WriteSettled;
import dev.paxoskv.node.paxos.session.SessionInput.ApplyOutcome;
import dev.paxoskv.node.paxos.session.SessionInput.CommandResult;
import dev.paxoskv.node.paxos.session.SessionInput.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The writes of a node's clients, from their arrival until they have a result, and the session in which they are sent.
 *
 * <p>A write fails as <em>not executed</em> in only two cases. Either no copy of it ever left this node, or the log
 * shows that it had no effect. A rejection by another node is not sufficient, because a second copy of the same message
 * may have been accepted.
 */
final class ClientWrites<R> {
    /** The maximum distance between the oldest write without a result and the newest: limits the replicated table of replies. */
    static final int SEQUENCE_WINDOW = 65_536;

    private static final int LONGEST_WAIT_FACTOR = 4;

    private final Tuning tuning;
    private final LongSupplier sessionIds;
    private final LongFunction<byte[]> openSessionPayload;
    private final NavigableMap<Long, Pending> pending = new TreeMap<>();
    private final ArrayDeque<Pending> unsent = new ArrayDeque<>();
    private long pendingBytes;
    private long nextSequence = 1;
    private long session;
    private long incarnation;
    private boolean open;
    private Attempt opening = Attempt.NEVER;
    private Ballot lastLeader = Ballot.ZERO;
    private boolean resendDue;

    /** The highest sequence number that is chosen, or that a member has rejected because it does not lead. */
    private long highestAnswered;

    ClientWrites(Tuning tuning, LongSupplier sessionIds, long incarnation, LongFunction<byte[]> openSessionPayload) {
        this.tuning = tuning;
        this.sessionIds = sessionIds;
        this.openSessionPayload = openSessionPayload;
        this.incarnation = incarnation;
        this.session = sessionIds.getAsLong();
    }

    long session() {
        return session;
    }

    boolean isOpen() {
        return open;
    }

    int size() {
        return pending.size() + unsent.size();
    }

    void add(List<Write> writes, boolean obstructed, long now, List<SessionEffect<R>> effects) {
        for (Write write : writes) {
            if (obstructed && write.movable()) {
                settle(write.request(), new WriteOutcome.NotDone<>(Failure.SENT_BACK), effects);
            } else if (size() >= tuning.pendingWrites()
                    || pendingBytes + write.payload().length > tuning.pendingBytes()) {
                settle(write.request(), new WriteOutcome.NotDone<>(Failure.OVERLOADED), effects);
            } else {
                pendingBytes += write.payload().length;
                unsent.addLast(new Pending(write, now));
            }
        }
    }

    /**
     * Returns the writes to send to this leader, in messages of limited size: first those that it may have missed, then new
     * ones. All count as sent.
     *
     * @param serves false if the leader is lost. New writes then wait for the next one, so they can still fail as not executed
     */
    List<List<Command>> due(Ballot leader, boolean serves, long now) {
        boolean newLeader = !leader.equals(lastLeader);
        lastLeader = leader;
        List<List<Command>> messages = new ArrayList<>();
        if (!open) {
            if (newLeader || opening.isOver(now)) {
                opening = opening.next(now, tuning);
                messages.add(List.of(new Command(session, 0, 0, openSessionPayload.apply(incarnation))));
            }
            return messages;
        }
        Messages out = new Messages(messages);
        if (newLeader || resendDue) {
            resendDue = false;
            resend(newLeader, now, out);
        }
        if (serves) {
            sendNew(now, out);
        }
        return messages;
    }

    /** Makes the next call of {@link #due} treat the leader as a new one. */
    void resendAll() {
        lastLeader = Ballot.ZERO;
    }

    /**
     * Writes reach the log in their order unless one is lost. So a late write is retransmitted only if a later one has passed it.
     * The last write probes for a loss at the end, like the tail loss probe of TCP. Copies of all late writes would multiply the
     * work of a slow leader.
     */
    private void resend(boolean all, long now, Messages out) {
        for (var entry : pending.entrySet()) {
            Pending write = entry.getValue();
            if (!write.chosen && (all || (write.attempt.isOver(now) && mayBeLost(entry.getKey())))) {
                write.attempt = write.attempt.next(now, tuning);
                out.add(command(entry.getKey(), write));
            }
        }
    }

    private boolean mayBeLost(long sequence) {
        return sequence <= highestAnswered || sequence == pending.lastKey();
    }

    private void answered(long sequence) {
        highestAnswered = Math.max(highestAnswered, sequence);
    }

    private void sendNew(long now, Messages out) {
        while (!unsent.isEmpty() && nextSequence - lowWaterMark() < SEQUENCE_WINDOW) {
            Pending write = unsent.removeFirst();
            write.attempt = write.attempt.next(now, tuning);
            pending.put(nextSequence, write);
            out.add(command(nextSequence++, write));
        }
    }

    private Command command(long sequence, Pending write) {
        assert open && lowWaterMark() <= sequence : "protocol rule 9: sends write " + sequence + " outside its session";
        return new Command(session, sequence, lowWaterMark(), write.payload);
    }

    /** Every sequence below has a result. */
    private long lowWaterMark() {
        return pending.isEmpty() ? nextSequence : pending.firstKey();
    }

    /** This node's proposer rejected these commands. Those that were sent nowhere else fail now. */
    void onRejected(List<Command> commands, Rejection reason, long now, List<SessionEffect<R>> effects) {
        for (Command command : commands) {
            Pending write = pending.get(command.sequence());
            if (write == null || command.session() != session) {
                continue;
            }
            if (reason == Rejection.OVERLOADED && write.attempt.count == 1) {
                remove(command.sequence(), new WriteOutcome.NotDone<>(Failure.OVERLOADED), effects);
            } else if (reason == Rejection.NOT_LEADER) {
                answered(command.sequence());
                write.attempt = write.attempt.cutShort(now);
            }
        }
    }

    /**
     * Another node rejected these commands. If it is not the leader, they are soon sent to the next leader; if it is
     * overloaded, after their timeout.
     */
    void onRejected(ForwardRejected rejection, long now) {
        if (rejection.session() != session || rejection.reason() != Rejection.NOT_LEADER) {
            return;
        }
        for (long sequence : rejection.sequences()) {
            Pending write = pending.get(sequence);
            if (write != null) {
                answered(sequence);
                write.attempt = write.attempt.cutShort(now);
            }
        }
    }

    /**
     * These commands are in the log, so this node will apply them, even if that takes long. Retransmissions would only add
     * copies to the log.
     */
    void onChosen(List<Command> commands) {
        for (Command command : commands) {
            Pending write = command.session() == session ? pending.get(command.sequence()) : null;
            if (write != null) {
                write.chosen = true;
                answered(command.sequence());
            }
        }
    }

    void onApplied(List<CommandResult<R>> results, List<SessionEffect<R>> effects) {
        for (CommandResult<R> result : results) {
            if (result.session() != session) {
                continue;
            }
            if (result.sequence() == 0) {
                onOpened(result.outcome());
            } else {
                onCommand(result.sequence(), result.outcome(), effects);
            }
        }
    }

    /**
     * A snapshot replaced the state. It contains the opening of this node's session, and the replies of commands that were
     * applied meanwhile. If the state does not know the session, there are two cases. The commands may have been applied
     * before the session ended. Or the result of opening the session was missed, and it is requested again immediately.
     */
    void onInstalled(List<CommandResult<R>> kept, List<SessionEffect<R>> effects) {
        boolean known = kept.stream().noneMatch(result -> result.outcome() instanceof ApplyOutcome.SessionUnknown<R>);
        if (known) {
            onApplied(kept, effects);
        } else if (kept.getFirst().session() == session && open) {
            List.copyOf(pending.keySet()).forEach(sequence -> remove(sequence, new WriteOutcome.Unknown<>(), effects));
            openAnew(incarnation + 1);
        } else {
            opening = Attempt.NEVER;
        }
    }

    private void onOpened(ApplyOutcome<R> outcome) {
        switch (outcome) {
            case ApplyOutcome.Applied<R> applied -> open = true;
            case ApplyOutcome.IncarnationTooLow<R>(long current) -> openAnew(current + 1);
            case ApplyOutcome.SessionUnknown<R> unknown -> startOver();
            case ApplyOutcome.BelowLowWaterMark<R> below -> {}
            case ApplyOutcome.TableFull<R> full -> {} // retried after the timeout
        }
    }

    private void onCommand(long sequence, ApplyOutcome<R> outcome, List<SessionEffect<R>> effects) {
        Pending write = pending.get(sequence);
        if (write == null) {
            return;
        }
        switch (outcome) {
            case ApplyOutcome.Applied<R>(R reply) -> remove(sequence, new WriteOutcome.Done<>(reply), effects);
            case ApplyOutcome.BelowLowWaterMark<R> below -> remove(sequence, new WriteOutcome.Unknown<>(), effects);
            case ApplyOutcome.TableFull<R> full -> write.chosen = false; // sent again after the timeout
            case ApplyOutcome.SessionUnknown<R> unknown -> startOver();
            case ApplyOutcome.IncarnationTooLow<R> tooLow -> startOver();
        }
    }

    /**
     * The log shows that this session has ended. Results arrive in log order and a session never opens twice, so pending
     * commands have had no effect and never will. They are sent again in a new session, with new numbers.
     */
    private void startOver() {
        List<Pending> again = new ArrayList<>(pending.values());
        pending.clear();
        for (Pending write : again.reversed()) {
            write.attempt = Attempt.NEVER;
            write.chosen = false;
            unsent.addFirst(write);
        }
        openAnew(incarnation + 1);
    }

    private void openAnew(long newIncarnation) {
        open = false;
        incarnation = newIncarnation;
        session = sessionIds.getAsLong();
        nextSequence = 1;
        highestAnswered = 0;
        opening = Attempt.NEVER;
    }

    void tick(long now, boolean hasLeader, List<SessionEffect<R>> effects) {
        resendDue = true;
        List<Long> late = new ArrayList<>();
        for (var entry : pending.entrySet()) {
            if (entry.getValue().deadline <= now) {
                late.add(entry.getKey());
            }
        }
        late.forEach(sequence -> remove(sequence, new WriteOutcome.Unknown<>(), effects));
        endUnsent(
                write -> write.deadline <= now, hasLeader && !open ? Failure.CATCHING_UP : Failure.NO_LEADER, effects);
    }

    /** Stops sending, because this node was removed. */
    void endUnsent(List<SessionEffect<R>> effects) {
        endUnsent(_ -> true, Failure.REMOVED, effects);
    }

    /** Returns the movable writes that never left this node to their clients. The outcome of the others is unknown. */
    void sendBack(List<SessionEffect<R>> effects) {
        endUnsent(write -> write.movable, Failure.SENT_BACK, effects);
    }

    private void endUnsent(Predicate<Pending> ends, Failure failure, List<SessionEffect<R>> effects) {
        for (Iterator<Pending> each = unsent.iterator(); each.hasNext(); ) {
            Pending write = each.next();
            if (ends.test(write)) {
                assert write.attempt.count == 0 : "protocol rule 9: a write that was sent fails as not done";
                each.remove();
                pendingBytes -= write.payload.length;
                settle(write.request, new WriteOutcome.NotDone<>(failure), effects);
            }
        }
    }

    private void remove(long sequence, WriteOutcome<R> outcome, List<SessionEffect<R>> effects) {
        Pending write = pending.remove(sequence);
        if (write != null) {
            pendingBytes -= write.payload.length;
            settle(write.request, outcome, effects);
        }
    }

    private void settle(long request, WriteOutcome<R> outcome, List<SessionEffect<R>> effects) {
        effects.add(new WriteSettled<>(request, outcome));
    }

    private static final class Pending {
        private final long request;
        private final byte[] payload;
        private final long deadline;
        private final boolean movable;
        private Attempt attempt = Attempt.NEVER;

        /** Whether the log has the command, and this node has not applied it yet. */
        private boolean chosen;

        Pending(Write write, long now) {
            this.request = write.request();
            this.payload = write.payload();
            this.deadline = now + write.deadlineTicks();
            this.movable = write.movable();
        }
    }

    /**
     * The number of attempts, and the timeout of the last one, which grows with each attempt.
     *
     * @param count the attempts so far
     * @param until the tick of the timeout
     */
    private record Attempt(int count, long until) {
        static final Attempt NEVER = new Attempt(0, Long.MIN_VALUE);

        boolean isOver(long now) {
            return now >= until;
        }

        Attempt cutShort(long now) {
            return new Attempt(count, Math.min(until, now + 2));
        }

        Attempt next(long now, Tuning tuning) {
            int factor = Math.min(1 << Math.min(count, 16), LONGEST_WAIT_FACTOR);
            return new Attempt(count + 1, now + 2L * tuning.resendTicks() * factor);
        }
    }

    /** Splits commands into messages that are not larger than an entry. */
    private final class Messages {
        private final List<List<Command>> messages;
        private long bytes = Long.MAX_VALUE;

        Messages(List<List<Command>> messages) {
            this.messages = messages;
        }

        void add(Command command) {
            if (bytes > tuning.maxEntryBytes() - command.encodedSize()) {
                messages.add(new ArrayList<>());
                bytes = 0;
            }
            messages.getLast().add(command);
            bytes += command.encodedSize();
        }
    }
}
