package dev.paxoskv.node.paxos;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Stamp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The commands that a leader has accepted: those that wait for a slot, and the <em>open</em> ones, which are not chosen yet.
 *
 * <p>Nodes retransmit a command without a result. If the leader proposed each copy during a stall, its backlog would
 * multiply. So the queue ignores copies of open commands.
 */
final class CommandQueue {
    private final Tuning tuning;
    private final ArrayDeque<Command> waiting = new ArrayDeque<>();
    private final Set<Id> open = new HashSet<>();
    private long waitingBytes;
    private @Nullable Stamp clock;

    private record Id(long session, long sequence) {
        static Id of(Command command) {
            return new Id(command.session(), command.sequence());
        }
    }

    CommandQueue(Tuning tuning) {
        this.tuning = tuning;
    }

    /** The size of the commands that wait for a slot. */
    long waitingBytes() {
        return waitingBytes;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Adds commands, except copies of open ones. Returns those that it rejects because the queue is full: all or none. */
    List<Command> add(List<Command> commands) {
        List<Command> added = new ArrayList<>(commands.size());
        long bytes = 0;
        for (Command command : commands) {
            if (!open.contains(Id.of(command))) {
                added.add(command);
                bytes += command.encodedSize();
            }
        }
        if (waitingBytes + bytes > tuning.pendingBytes()) {
            return List.copyOf(added);
        }
        for (Command command : added) {
            waiting.addLast(command);
            open.add(Id.of(command));
        }
        waitingBytes += bytes;
        return List.of();
    }

    void onClock(Stamp stamp) {
        clock = stamp;
    }

    /**
     * Removes the commands for the next slot: at least one, and as many as fit into an entry.
     *
     * @param featureLevel that of a configuration which is known to be chosen
     */
    Entry takeBatch(int featureLevel) {
        List<Command> batch = new ArrayList<>();
        long bytes = 0;
        do {
            Command command = waiting.removeFirst();
            batch.add(command);
            bytes += command.encodedSize();
        } while (!waiting.isEmpty() && bytes + waiting.getFirst().encodedSize() <= tuning.maxEntryBytes());
        waitingBytes -= bytes;
        return Entry.Batch.of(batch, FeatureLevel.STAMPS.isIn(featureLevel) ? clock : null);
    }

    /** This value is chosen: copies of its commands may be proposed again, in case the state machine could not apply them. */
    void chosen(Entry entry) {
        if (entry instanceof Entry.Batch batch && !open.isEmpty()) {
            for (Command command : batch.commands()) {
                open.remove(Id.of(command));
            }
        }
    }

    /** Another ballot starts. Commands in flight may be lost, so copies of them are accepted again. */
    void forgetInFlight() {
        open.clear();
        for (Command command : waiting) {
            open.add(Id.of(command));
        }
    }

    void clear() {
        open.clear();
        waiting.clear();
        waitingBytes = 0;
    }

    void assertInvariants() {
        assert waitingBytes >= 0 && waitingBytes <= tuning.pendingBytes()
                : "protocol rule 4: " + waitingBytes + " bytes wait for a slot";
    }
}
