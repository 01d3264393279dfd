package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.message.Message.Accept;
import dev.paxoskv.node.paxos.message.Message.Accepted;
import dev.paxoskv.node.paxos.message.Message.HeartbeatAck;
import dev.paxoskv.node.paxos.message.Message.Nack;
import dev.paxoskv.node.paxos.message.Message.Prepare;
import dev.paxoskv.node.paxos.message.Message.Promise;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The acceptor of all slots: Lamport, <em>Paxos Made Simple</em>, section 2.2. A message that confirms a promise or an
 * accepted value leaves only when that is durable.
 *
 * <p>It holds only entries above the chosen prefix. A proposer that asks for lower slots is told that they are chosen, and
 * fetches them.
 */
final class Acceptor {
    private final Tuning tuning;
    private final Outbox outbox;
    private final NavigableMap<Long, AcceptedEntry> accepted = new TreeMap<>();
    private final NavigableSet<Long> faulty = new TreeSet<>();
    private long truncatedUpTo;
    private Ballot promised;
    private long chosenUpTo;
    private long acceptedBytes;
    private boolean loading;
    private boolean patient;

    /** The promise and the last slot at the end of the previous step, for {@link #assertInvariants}. */
    private Ballot promisedBefore = Ballot.ZERO;

    private long lastSlotBefore;

    Acceptor(Tuning tuning, Outbox outbox, Recovered recovered) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.promised = recovered.promised();
        this.chosenUpTo = recovered.chosenUpTo();
        this.truncatedUpTo = recovered.truncatedUpTo();
        for (AcceptedEntry entry : recovered.accepted()) {
            hold(entry);
        }
        faulty.addAll(recovered.faulty());
    }

    Ballot promised() {
        return promised;
    }

    /** Returns the accepted entry at this slot, above the chosen prefix. */
    @Nullable AcceptedEntry at(long slot) {
        return accepted.get(slot);
    }

    /** Whether it has accepted an entry at this slot that its disk cannot read. */
    boolean isFaulty(long slot) {
        return faulty.contains(slot);
    }

    /** Whether it has accepted nothing above the chosen prefix. */
    boolean isEmpty() {
        return accepted.isEmpty();
    }

    void onPrepare(MemberId from, Prepare prepare) {
        if (rejected(from, prepare.ballot()) || isDiskBehind(from)) {
            return;
        }
        outbox.persist(raisePromise(prepare.ballot()), promiseChunks(from, prepare));
    }

    void onAccept(MemberId from, Accept accept) {
        if (rejected(from, accept.ballot())) {
            return;
        }
        if (accept.slot() <= chosenUpTo) {
            outbox.send(from, acknowledge(accept.ballot(), 0));
            return;
        }
        if (isDiskBehind(from)) {
            return;
        }
        AcceptedEntry held = accepted.get(accept.slot());
        boolean repeated = held != null && held.ballot().equals(accept.ballot());
        boolean own = from.equals(
                outbox.self()); // values that other members choose without this vote must be stored here as well
        if (held == null && !own && !hasRoomFor(accept)) {
            return; // silence is always safe: this node lags far behind and must catch up first
        }
        List<LogRecord> records = raisePromise(accept.ballot());
        if (!repeated) {
            AcceptedEntry entry = new AcceptedEntry(accept.slot(), accept.ballot(), accept.entry());
            hold(entry);
            records.add(new LogRecord.Accepted(entry));
        }
        Message vote = new Accepted(accept.ballot(), accept.slot());
        outbox.persist(records, List.of(outbox.envelope(from, vote)));
    }

    /** Returns the heartbeat response for a leader whose ballot this node has not rejected. */
    HeartbeatAck acknowledge(Ballot ballot, long round) {
        return new HeartbeatAck(
                ballot, round, chosenUpTo, outbox.durableUpTo(), outbox.disk().usualMicros(), loading, patient);
    }

    /** See {@link Input.Loading}. */
    void loading(boolean now) {
        loading = now;
    }

    /** See {@link Input.Patient}. */
    void patient(boolean now) {
        patient = now;
    }

    boolean isLoading() {
        return loading;
    }

    /** Whether to ignore a request of another member, because too much data waits for this node's disk. */
    private boolean isDiskBehind(MemberId from) {
        return !from.equals(outbox.self()) && outbox.disk().isBacklogged(tuning);
    }

    /** Responds to a message whose ballot is below the promise. */
    boolean rejected(MemberId from, Ballot ballot) {
        if (!ballot.isBelow(promised)) {
            return false;
        }
        outbox.send(from, new Nack(ballot, promised));
        return true;
    }

    /** The log no longer has the slots up to this one. */
    void truncatedUpTo(long slot) {
        assert slot <= chosenUpTo : "protocol rule 7: truncated up to " + slot + ", chosen up to " + chosenUpTo;
        truncatedUpTo = Math.max(truncatedUpTo, slot);
    }

    /** Everything up to this slot is chosen, so its values can be dropped here. */
    void chosenUpTo(long slot) {
        assert slot > chosenUpTo : "protocol rule 6: the chosen prefix goes from " + chosenUpTo + " to " + slot;
        chosenUpTo = slot;
        faulty.headSet(slot, true).clear();
        while (!accepted.isEmpty() && accepted.firstKey() <= slot) {
            acceptedBytes -= accepted.pollFirstEntry().getValue().entry().size();
        }
    }

    private List<LogRecord> raisePromise(Ballot ballot) {
        List<LogRecord> records = new ArrayList<>(2);
        if (ballot.isAbove(promised)) {
            promised = ballot;
            records.add(new LogRecord.Promised(ballot));
        }
        return records;
    }

    private void hold(AcceptedEntry entry) {
        assert !entry.ballot().isAbove(promised)
                : "protocol rule 5: accepts under " + entry.ballot() + ", but has promised only " + promised;
        AcceptedEntry before = accepted.put(entry.slot(), entry);
        assert before == null || entry.ballot().isAbove(before.ballot())
                : "protocol rule 4: slot " + entry.slot() + " is replaced without a higher ballot";
        faulty.remove(entry.slot()); // overwritten: the previous value is irrelevant, as in any acceptor
        acceptedBytes +=
                entry.entry().size() - (before == null ? 0 : before.entry().size());
    }

    /**
     * Limits what a lagging node, or one with a gap, collects above it. The next slot always fits. No-ops need no bytes, so
     * that the entries of former leaders do not slow down the many no-ops that complete a change of the members.
     */
    private boolean hasRoomFor(Accept accept) {
        long ahead = accept.slot() - chosenUpTo;
        boolean fits = accept.entry() == Entry.NoOp.NO_OP || acceptedBytes <= 4L * tuning.windowBytes();
        return ahead == 1 || (ahead <= 4L * tuning.windowSlots() && fits);
    }

    private List<Envelope> promiseChunks(MemberId to, Prepare prepare) {
        Collection<AcceptedEntry> entries =
                accepted.tailMap(prepare.from(), true).values();
        List<Envelope> chunks = new ArrayList<>();
        List<AcceptedEntry> chunk = new ArrayList<>();
        long bytes = 0;
        for (AcceptedEntry entry : entries) {
            if (bytes >= tuning.pageBytes()) {
                chunks.add(promise(to, prepare, entries.size(), chunk));
                chunk = new ArrayList<>();
                bytes = 0;
            }
            chunk.add(entry);
            bytes += entry.entry().size();
        }
        chunks.add(promise(to, prepare, entries.size(), chunk));
        return chunks;
    }

    private Envelope promise(MemberId to, Prepare prepare, int total, List<AcceptedEntry> chunk) {
        return outbox.envelope(
                to,
                new Promise(
                        prepare.ballot(),
                        prepare.from(),
                        total,
                        List.copyOf(chunk),
                        chosenUpTo,
                        truncatedUpTo,
                        List.copyOf(faulty.tailSet(prepare.from(), true))));
    }

    void assertInvariants() {
        long lastSlot = accepted.isEmpty() ? chosenUpTo : accepted.lastKey();
        assert !promised.isBelow(promisedBefore) : "protocol rule 3: the promise falls to " + promised;
        assert lastSlot >= lastSlotBefore : "protocol rule 3: forgets the entry of slot " + lastSlotBefore;
        assert accepted.isEmpty() || accepted.firstKey() > chosenUpTo : "protocol rule 3: reports chosen entries";
        assert truncatedUpTo <= chosenUpTo : "protocol rule 7: truncated above the chosen prefix";
        assert faulty.isEmpty() || faulty.first() > chosenUpTo : "protocol rule 12: a chosen slot is faulty";
        promisedBefore = promised;
        lastSlotBefore = lastSlot;
    }

    void checkInvariants() {
        long bytes = 0;
        for (AcceptedEntry entry : accepted.values()) {
            assert !faulty.contains(entry.slot())
                    : "protocol rule 12: the faulty slot " + entry.slot() + " has an entry";
            bytes += entry.entry().size();
        }
        assert bytes == acceptedBytes : "protocol rule 4: counts " + acceptedBytes + " of " + bytes + " bytes";
    }
}
