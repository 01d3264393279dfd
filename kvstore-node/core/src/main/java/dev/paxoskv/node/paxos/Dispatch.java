package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Message.Accept;
import dev.paxoskv.node.paxos.message.Message.Commit;
import dev.paxoskv.node.paxos.message.Message.Heartbeat;
import dev.paxoskv.node.paxos.message.Message.HeartbeatAck;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Decides when a leader's messages leave: at once for a {@link QuickQuorum} and for members whose clients wait, with the news
 * that a slot is chosen for members with watchers, and at the next tick for all others. It only delays and drops messages, as
 * the network may, so its mistakes do not affect safety.
 *
 * <p>Nothing is held while the leader is new or leaving, the members are changing, or the load is light. Nothing is
 * held for a member that has asked for a read index within an election timeout, or that has not been told yet that the
 * commands of its own clients are chosen.
 */
final class Dispatch {
    /** With slower syncs, a race of all disks gains more time than a saved frame. */
    private static final long FAST_SYNC_MICROS = 2_000;

    private final Tuning tuning;
    private final Outbox outbox;
    private final BooleanSupplier isSteady;
    private final Map<MemberId, Recipient> recipients = new TreeMap<>();

    private final QuickQuorum writes;
    private long now;

    private static final class Recipient {
        private final HeldMessages held;
        private boolean patient;
        private long readsUntil;
        private long session;

        /** The last slot with a command of this member's clients. */
        private long awaitedSlot;

        Recipient(HeldMessages held) {
            this.held = held;
        }
    }

    /**
     * Creates the dispatch of a new leader.
     *
     * @param isSteady false while the members or the leader change; then nothing is held
     */
    Dispatch(Tuning tuning, Outbox outbox, BooleanSupplier isSteady, long now) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.isSteady = isSteady;
        this.writes = new QuickQuorum(tuning, now);
        this.now = now;
    }

    /** Returns the voters that get a new proposal at once. */
    List<MemberId> pick(long slot, Entry entry, Configuration configuration) {
        if (entry instanceof Entry.Batch batch) {
            for (Recipient recipient : recipients.values()) {
                if (hasSession(batch, recipient.session)) {
                    recipient.awaitedSlot = slot;
                }
            }
        }
        return writes.pick(configuration.voters(), this::waits, now);
    }

    private static boolean hasSession(Entry.Batch batch, long session) {
        for (Command command : batch.commands()) {
            if (command.session() == session) {
                return true;
            }
        }
        return false;
    }

    /** Under load, the members take turns to be first, because the first message of a race has a head start. */
    <T> List<T> inTurn(List<T> members, long slot) {
        if (!writes.isBusy(now) || !(hasFastDisk() || hasPatientMember())) {
            return members;
        }
        List<T> rotated = new ArrayList<>(members);
        Collections.rotate(rotated, (int) ((slot + now) % members.size()));
        return rotated;
    }

    private boolean hasPatientMember() {
        for (Recipient recipient : recipients.values()) {
            if (recipient.patient) {
                return true;
            }
        }
        return false;
    }

    void accept(MemberId member, Accept accept, boolean isNeeded) {
        Recipient recipient = recipient(member);
        HeldMessages held = recipient.held;
        // watchers need every chosen slot, and the vote is needed after all if the previous slot is still open
        boolean isDue = !recipient.patient && (!held.isEmpty() || accept.chosenUpTo() > held.told());
        held.add(accept);
        if (isNeeded || isDue || !writes.isBusy(now) || waits(member) || held.isFull(tuning)) {
            held.send();
        }
    }

    void onMajority(Configuration configuration, List<MemberId> picked, List<MemberId> votes) {
        writes.answered(configuration.voters(), picked, votes);
    }

    /** Members whose clients wait for an answer come first. */
    void commit(Collection<MemberId> members, Commit commit) {
        List<HeldMessages> watched = new ArrayList<>(members.size());
        for (MemberId member : members) {
            if (!member.equals(outbox.self())) {
                Recipient recipient = recipient(member);
                recipient.held.add(commit);
                if (!writes.isBusy(now) || waits(member)) {
                    recipient.held.send();
                } else if (!recipient.patient) {
                    watched.add(recipient.held);
                }
            }
        }
        watched.forEach(HeldMessages::send);
    }

    /** All members get a round at once, because a read that asks only a quorum would wait for each stall in it. */
    void heartbeat(Collection<MemberId> members, Heartbeat heartbeat) {
        for (MemberId member : members) {
            if (!member.equals(outbox.self())) {
                recipient(member).held.sendWith(heartbeat);
            }
        }
    }

    void onAck(MemberId from, HeartbeatAck ack) {
        Recipient recipient = recipient(from);
        if (recipient.patient && !ack.patient()) {
            recipient.held.send();
        }
        recipient.patient = ack.patient();
    }

    /** A member has sent commands of this session, and its clients wait until it has applied them. */
    void onCommands(MemberId from, long session) {
        recipient(from).session = session;
    }

    /** A member asks for a read index. More reads usually follow, and should not have to apply a batch first. */
    void onRead(MemberId from) {
        Recipient recipient = recipient(from);
        recipient.readsUntil = now + tuning.electionTicks();
        recipient.held.send();
    }

    /** Sends everything. So a picked voter that fails delays a request by at most a tick. */
    void tick(Collection<MemberId> members, long tick) {
        now = tick;
        recipients.values().forEach(recipient -> recipient.held.send());
        recipients.keySet().retainAll(members);
    }

    boolean isEmpty() {
        for (Recipient recipient : recipients.values()) {
            if (!recipient.held.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private boolean waits(MemberId member) {
        Recipient recipient = recipient(member);
        return member.equals(outbox.self())
                || (!recipient.patient && !hasFastDisk())
                || now < recipient.readsUntil
                || recipient.held.told() < recipient.awaitedSlot
                || !isSteady.getAsBoolean();
    }

    private boolean hasFastDisk() {
        return outbox.disk().usualMicros() <= FAST_SYNC_MICROS;
    }

    private Recipient recipient(MemberId member) {
        return recipients.computeIfAbsent(member, id -> new Recipient(new HeldMessages(outbox, id)));
    }
}
