package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Message.Accept;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Phase 2 of one ballot: the slots in flight, their votes, and the unacknowledged data of each peer. Chosen slots leave in
 * order; unanswered ones are retransmitted. A slow peer fetches the entries that were chosen without it.
 */
final class Replicator {
    /** The maximum number of slots to retransmit at a time, regardless of their size. */
    private static final int MIN_RESENT = 4;

    private final Tuning tuning;
    private final Outbox outbox;
    private final Dispatch dispatch;
    private final Acceptor acceptor;
    private final Learner learner;
    private final Configurations configurations;
    private final CommandQueue commands;
    private final Ballot ballot;
    private final NavigableMap<Long, Proposal> inFlight = new TreeMap<>();
    private final Map<MemberId, Inflights> peers = new TreeMap<>();
    private long bytesInFlight;
    private long ownVotesUpTo;
    private long resentAt;
    private long resentUpTo;
    private long lastTick;

    Replicator(
            Tuning tuning,
            Outbox outbox,
            Dispatch dispatch,
            Acceptor acceptor,
            Learner learner,
            Configurations configurations,
            CommandQueue commands,
            Ballot ballot) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.dispatch = dispatch;
        this.acceptor = acceptor;
        this.learner = learner;
        this.configurations = configurations;
        this.commands = commands;
        this.ballot = ballot;
    }

    int slotsInFlight() {
        return inFlight.size();
    }

    boolean hasRoom() {
        return inFlight.size() < Math.min(tuning.windowSlots(), configurations.alpha())
                && bytesInFlight < tuning.windowBytes();
    }

    void propose(long slot, Entry entry, long now) {
        assert slot == learner.chosenUpTo() + inFlight.size() + 1
                : "protocol rule 4: proposes slot " + slot + " again, or after a gap";
        Configuration configuration = configurations.governing(slot);
        Proposal proposal = new Proposal(entry, configuration, dispatch.pick(slot, entry, configuration), now);
        lastTick = now;
        inFlight.put(slot, proposal);
        bytesInFlight += entry.size();
        Accept accept = new Accept(ballot, slot, entry, learner.chosenUpTo());
        for (Member member : dispatch.inTurn(configuration.members(), slot)) {
            sendTo(member.id(), accept, proposal.picked.contains(member.id()));
        }
        acceptor.onAccept(outbox.self(), accept);
    }

    /** Records a vote. Returns whether the chosen prefix grew. */
    boolean onAccepted(MemberId from, long slot) {
        peer(from).voted(slot, lastTick);
        if (from.equals(outbox.self())) {
            ownVotesUpTo = Math.max(ownVotesUpTo, slot);
        }
        Proposal proposal = inFlight.get(slot);
        if (proposal == null || proposal.votes.contains(from)) {
            return false;
        }
        proposal.votes.add(from);
        return deliverChosen();
    }

    private boolean deliverChosen() {
        long before = learner.chosenUpTo();
        while (!inFlight.isEmpty() && inFlight.firstKey() == learner.chosenUpTo() + 1) {
            long slot = inFlight.firstKey();
            Proposal proposal = inFlight.firstEntry().getValue();
            Configuration governing = configurations.governing(slot);
            if (!governing.isMajority(proposal.votes)) {
                break;
            }
            assert proposal.configuration.isMajority(proposal.votes)
                    : "protocol rule 10: slot " + slot + " has no majority of the members that were asked";
            dispatch.onMajority(governing, proposal.picked, proposal.votes);
            learner.onMajority(slot, proposal.entry);
            forgetChosen();
        }
        return learner.chosenUpTo() > before;
    }

    /** Whether a value was chosen that is not durable on this node, so other members chose it without this disk. */
    boolean othersChoose() {
        return learner.chosenUpTo() > ownVotesUpTo;
    }

    /** A peer's chosen prefix has reached this slot, so nothing below it is unacknowledged. */
    void onPeerChosen(MemberId from, long upTo) {
        peer(from).chosenUpTo(upTo);
    }

    /** Whether a chosen value differs from the proposed one at a slot in flight, because there was another leader. */
    boolean isContradicted(AcceptedEntry chosen) {
        Proposal proposal = inFlight.get(chosen.slot());
        return proposal != null && !proposal.entry.equals(chosen.entry());
    }

    /** Whether slots up to this one are in flight. */
    boolean hasProposedUpTo(long slot) {
        return !inFlight.isEmpty() && inFlight.firstKey() <= slot;
    }

    /** Removes slots that are known to be chosen, from votes or from other members. */
    void forgetChosen() {
        while (!inFlight.isEmpty() && inFlight.firstKey() <= learner.chosenUpTo()) {
            Entry chosen = inFlight.pollFirstEntry().getValue().entry;
            bytesInFlight -= chosen.size();
            commands.chosen(chosen);
        }
        deliverLearnedNeighbor();
    }

    /** After a slot is learned from another member, the next slot in flight may have had its majority for a while. */
    private void deliverLearnedNeighbor() {
        if (!inFlight.isEmpty()
                && inFlight.firstKey() == learner.chosenUpTo() + 1
                && configurations
                        .governing(inFlight.firstKey())
                        .isMajority(inFlight.firstEntry().getValue().votes)) {
            deliverChosen();
        }
    }

    /**
     * Retransmits unanswered slots: the lowest first, and more when those are chosen. Retransmitting everything at once
     * would add to the backlog of a slow disk or link.
     */
    void tick(long now) {
        lastTick = now;
        boolean isAnswered = !inFlight.isEmpty() && inFlight.firstKey() > resentUpTo;
        if (!isAnswered && now - resentAt < tuning.resendTicks()) {
            return;
        }
        List<Map.Entry<Long, Proposal>> due = due(now);
        if (!due.isEmpty()) {
            resentAt = now;
            resentUpTo = due.getLast().getKey();
        }
        // first remove everything that is due from the windows, so that no slot is blocked by a higher one
        due.forEach(each -> missing(each).forEach(member -> peer(member).answered(each.getKey())));
        due.forEach(this::resend);
    }

    private List<Map.Entry<Long, Proposal>> due(long now) {
        List<Map.Entry<Long, Proposal>> due = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<Long, Proposal> each : inFlight.entrySet()) {
            boolean isFull = due.size() >= MIN_RESENT && bytes >= tuning.maxEntryBytes();
            if (isFull || now - each.getValue().sentAt < tuning.resendTicks()) {
                break;
            }
            if (missing(each).isEmpty()) {
                continue;
            }
            each.getValue().sentAt = now;
            bytes += each.getValue().entry.size();
            due.add(each);
        }
        return due;
    }

    private void resend(Map.Entry<Long, Proposal> slot) {
        Accept accept = new Accept(ballot, slot.getKey(), slot.getValue().entry, learner.chosenUpTo());
        for (MemberId member : missing(slot)) {
            sendTo(member, accept, true);
        }
        if (!slot.getValue().votes.contains(outbox.self())) {
            acceptor.onAccept(outbox.self(), accept);
        }
    }

    /** The members whose vote for a slot is not expected any more. */
    private List<MemberId> missing(Map.Entry<Long, Proposal> slot) {
        return configurations.governing(slot.getKey()).members().stream()
                .map(Member::id)
                .filter(member -> !slot.getValue().votes.contains(member) && isLost(member, slot.getKey()))
                .toList();
    }

    /** A peer that still votes for lower slots is working through its queue, so each such vote restarts the wait. */
    private boolean isLost(MemberId member, long slot) {
        Inflights peer = peer(member);
        Sent sent = peer.unanswered.get(slot);
        if (sent == null) {
            return true;
        }
        long since = peer.lastVote < slot ? Math.max(sent.at, peer.votedAt) : sent.at;
        return outbox.roundTrips().isOverdue(tuning, member, since, lastTick);
    }

    private void sendTo(MemberId member, Accept accept, boolean isNeeded) {
        boolean next = accept.slot() == learner.chosenUpTo() + 1; // everything else waits for it, so it always fits
        if (member.equals(outbox.self()) || !(next || peer(member).hasRoom(tuning))) {
            return;
        }
        peer(member).sent(accept.slot(), new Sent(accept.entry().size(), lastTick));
        dispatch.accept(member, accept, isNeeded);
    }

    private Inflights peer(MemberId member) {
        return peers.computeIfAbsent(member, key -> new Inflights());
    }

    void assertInvariants() {
        assert inFlight.isEmpty() || inFlight.firstKey() == learner.chosenUpTo() + 1
                : "protocol rule 4: the slots in flight do not follow the chosen prefix";
        assert inFlight.size() <= configurations.alpha() : "protocol rule 10: proposes beyond the alpha window";
    }

    void checkInvariants() {
        long bytes = 0;
        for (Map.Entry<Long, Proposal> each : inFlight.entrySet()) {
            long slot = each.getKey();
            Proposal proposal = each.getValue();
            assert new AcceptedEntry(slot, ballot, proposal.entry).equals(acceptor.at(slot))
                    : "protocol rule 4: the leader has not accepted its own entry of slot " + slot;
            assert proposal.configuration.equals(configurations.governing(slot))
                    : "protocol rule 10: the members of slot " + slot + " have changed while it is in flight";
            bytes += proposal.entry.size();
        }
        assert bytes == bytesInFlight : "protocol rule 4: counts " + bytesInFlight + " of " + bytes + " bytes";
    }

    private static final class Proposal {
        private final Entry entry;
        private final Configuration configuration;
        private final List<MemberId> picked;
        private final List<MemberId> votes = new ArrayList<>(5);
        private long sentAt;

        Proposal(Entry entry, Configuration configuration, List<MemberId> picked, long sentAt) {
            this.entry = entry;
            this.configuration = configuration;
            this.picked = picked;
            this.sentAt = sentAt;
        }
    }

    private record Sent(int bytes, long at) {}

    /** The unacknowledged data that was sent to a peer. A peer above the limit gets nothing more until it responds. */
    private static final class Inflights {
        private final NavigableMap<Long, Sent> unanswered = new TreeMap<>();
        private long lastVote;
        private long votedAt;
        private long bytes;

        boolean hasRoom(Tuning tuning) {
            return bytes < tuning.peerWindowBytes() && unanswered.size() < 2 * tuning.windowSlots();
        }

        void sent(long slot, Sent sent) {
            Sent before = unanswered.put(slot, sent);
            bytes += sent.bytes - (before == null ? 0 : before.bytes);
        }

        void voted(long slot, long now) {
            if (answered(slot)) {
                lastVote = slot;
                votedAt = now;
            }
        }

        /** Returns whether the slot was unanswered. */
        boolean answered(long slot) {
            Sent sent = unanswered.remove(slot);
            bytes -= sent == null ? 0 : sent.bytes;
            return sent != null;
        }

        void chosenUpTo(long slot) {
            while (!unanswered.isEmpty() && unanswered.firstKey() <= slot) {
                bytes -= unanswered.pollFirstEntry().getValue().bytes;
            }
        }
    }
}
