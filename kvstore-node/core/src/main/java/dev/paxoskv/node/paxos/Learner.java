package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message.ChosenPage;
import dev.paxoskv.node.paxos.message.Message.FetchChosen;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Learns the chosen values, in order. A follower accepts a leader's "chosen up to n" only for slots whose value it accepted
 * under the same ballot. It fetches all other values, in pages, from a member that has them.
 *
 * <p>A response has several pages, and each says where the response ends. So the next request is sent when the first page is
 * durable, while the other pages are still arriving. This keeps the link busy, with at most two responses in flight or
 * waiting for this node's disk.
 */
final class Learner {
    private static final long NEVER = Long.MIN_VALUE;

    /** The maximum number of damaged slots to repair at a time. */
    private static final int MAX_REPAIRS = 64;

    /** The size of a response. The next request must return its first page before the last three pages have arrived. */
    private static final int PAGES_PER_ANSWER = 4;

    /** The maximum number of pages that are kept while an earlier one is missing. */
    private static final int MAX_EARLY_PAGES = 2 * PAGES_PER_ANSWER;

    private final Tuning tuning;
    private final Outbox outbox;
    private final Acceptor acceptor;
    private final Configurations configurations;
    private final Map<MemberId, Long> chosenElsewhere = new TreeMap<>();
    private final NavigableSet<Long> repairs = new TreeSet<>();
    private long chosenUpTo;
    private Ballot announcedBallot = Ballot.ZERO;
    private long announcedUpTo;
    private Ballot overruled = Ballot.ZERO;
    private long behindSince = NEVER;
    private final SortedMap<Long, ChosenPage> early = new TreeMap<>();
    private long fetchedAt = NEVER;
    private long requestedUpTo;

    /** The chosen prefix at the last tick, and the last tick before which it has grown. */
    private long chosenAtTick;

    private long grewAt;
    private long lastWrite;
    private long repairedAt = NEVER;
    private @Nullable MemberId source;
    private boolean installing;

    /** The members that have truncated the next slot, in the order of their responses, each with its last truncated slot. */
    private final SequencedMap<MemberId, Long> truncatedBy = new LinkedHashMap<>();

    /** When the first of these members responded. */
    private long truncatedSince;

    /** The last missing slot that only a snapshot contains. */
    private long truncatedElsewhere;

    Learner(Tuning tuning, Outbox outbox, Acceptor acceptor, Configurations configurations, long chosenUpTo) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.acceptor = acceptor;
        this.configurations = configurations;
        this.chosenUpTo = chosenUpTo;
    }

    long chosenUpTo() {
        return chosenUpTo;
    }

    /** The highest ballot under which this node had accepted another entry than the chosen one. Only for an assertion. */
    Ballot overruled() {
        return overruled;
    }

    /** A leader reports what is chosen. */
    void onCommitted(MemberId leader, Ballot ballot, long upTo) {
        noteElsewhere(leader, upTo);
        if (ballot.isAbove(announcedBallot)) {
            announcedBallot = ballot;
            announcedUpTo = upTo;
        } else if (ballot.equals(announcedBallot)) {
            announcedUpTo = Math.max(announcedUpTo, upTo);
        }
        deliverCommitted();
    }

    private void deliverCommitted() {
        while (announcedUpTo > chosenUpTo) {
            AcceptedEntry next = acceptor.at(chosenUpTo + 1);
            if (next == null || !next.ballot().equals(announcedBallot)) {
                return; // a value of another ballot proves nothing: tick() fetches the chosen one
            }
            deliver(next.slot(), next.entry());
        }
    }

    /** Another member reports its chosen prefix. */
    void noteElsewhere(MemberId member, long upTo) {
        if (!member.equals(outbox.self())) {
            chosenElsewhere.merge(member, upTo, Math::max);
        }
    }

    /** The highest slot that any member has reported as chosen. */
    long chosenAnywhere() {
        long highest = chosenUpTo;
        for (long elsewhere : chosenElsewhere.values()) {
            highest = Math.max(highest, elsewhere);
        }
        return highest;
    }

    /** This node's proposer counted a majority for the next slot. */
    void onMajority(long slot, Entry entry) {
        assert acceptor.at(slot) != null : "protocol rule 6: the leader's log lacks the chosen slot " + slot;
        deliver(slot, entry);
    }

    /** Returns the entries of this page, and of the pages that arrived early and have waited for it. */
    List<AcceptedEntry> onPage(MemberId from, ChosenPage page, long now) {
        noteElsewhere(from, page.chosenUpTo());
        if (repairs.contains(page.from())) {
            repair(from, page);
        }
        if (page.from() == chosenUpTo + 1 && page.truncatedUpTo() >= page.from()) {
            onTruncatedBy(from, page.truncatedUpTo(), now);
            return page.entries();
        }
        if (page.from() > chosenUpTo + 1) {
            if (from.equals(source) && early.size() < MAX_EARLY_PAGES) {
                early.put(page.from(), page);
            }
            return page.entries();
        }
        List<AcceptedEntry> entries = new ArrayList<>(page.entries());
        learn(from, page, now);
        for (var next = early.firstEntry();
                next != null && next.getKey() <= chosenUpTo + 1;
                next = early.firstEntry()) {
            early.remove(next.getKey());
            learn(from, next.getValue(), now);
            entries.addAll(next.getValue().entries());
        }
        return entries;
    }

    private void learn(MemberId from, ChosenPage page, long now) {
        List<LogRecord> learned = new ArrayList<>();
        for (AcceptedEntry entry : page.entries()) {
            if (entry.slot() == chosenUpTo + 1) {
                learned.add(new LogRecord.Learned(entry));
                deliver(entry.slot(), entry.entry());
            }
        }
        if (learned.isEmpty()) {
            return;
        }
        behindSince = now;
        boolean isComplete = !from.equals(source) || page.chosenUpTo() <= chosenUpTo;
        fetchedAt = isComplete ? NEVER : now;
        lastWrite = outbox.persist(learned, isComplete ? List.of() : nextRequest(from, page));
    }

    /** The request to whose response this page belongs, unless an earlier page led to it. */
    private List<Envelope> nextRequest(MemberId from, ChosenPage page) {
        long answerUpTo = Math.max(page.answerUpTo(), chosenUpTo);
        if (installing || answerUpTo <= requestedUpTo || answerUpTo >= page.chosenUpTo()) {
            return List.of();
        }
        requestedUpTo = answerUpTo;
        return List.of(outbox.envelope(from, new FetchChosen(answerUpTo + 1, answerBytes(tuning))));
    }

    /** The maximum size of the response to a {@link FetchChosen}, in bytes. */
    static int answerBytes(Tuning tuning) {
        return (int) Math.min(Integer.MAX_VALUE, (long) PAGES_PER_ANSWER * tuning.pageBytes());
    }

    // snapshots

    /** This member has truncated the next slot. Another member may still have it, and sends it much faster than a snapshot. */
    private void onTruncatedBy(MemberId from, long upTo, long now) {
        if (truncatedBy.isEmpty()) {
            truncatedSince = now;
        }
        truncatedBy.put(from, upTo);
        if (from.equals(source)) {
            fetchFromNext(now);
        }
    }

    /** This member's log no longer has the missing entries; only its snapshot has them. */
    private void install(MemberId from) {
        if (!installing) {
            installing = true;
            source = from;
            outbox.add(new Effect.FetchSnapshot(from));
        }
    }

    /** Whether this member needs a snapshot to continue, because no other member has delivered the missing slots. */
    boolean needsSnapshot() {
        return truncatedElsewhere > chosenUpTo;
    }

    /**
     * The state at this slot and the configurations up to it are durable on this node. The sender of the snapshot has kept
     * its log after this slot, so it receives the next request. Other members may have truncated these entries meanwhile.
     */
    void onInstalled(long slot, SortedMap<Long, Configuration> snapshot, long now) {
        endInstall();
        behindSince = now;
        if (slot > chosenUpTo) {
            configurations.replace(snapshot);
            chosenUpTo = slot;
            acceptor.chosenUpTo(slot);
            outbox.installed(slot);
            deliverCommitted();
        }
        onTruncated(slot);
        if (source != null && isBehind()) {
            fetchFrom(source, now);
        }
    }

    /** The member did not deliver a snapshot: another member may have one, or the log entries. */
    void onInstallFailed() {
        endInstall();
    }

    /** The members are asked again, so one that delivers the next slot from its log ends the need for a snapshot. */
    private void endInstall() {
        installing = false;
        truncatedBy.clear();
        truncatedElsewhere = Math.min(truncatedElsewhere, chosenUpTo + 1);
        fetchedAt = NEVER;
    }

    // damage

    /** This node cannot read a chosen slot, and fetches its value again. */
    void onDamaged(long slot) {
        if (slot <= chosenUpTo && repairs.size() < MAX_REPAIRS) {
            repairs.add(slot);
        }
    }

    /** The log no longer has the slots up to this one, so they need no repair. */
    void onTruncated(long slot) {
        repairs.headSet(slot, true).clear();
        acceptor.truncatedUpTo(slot);
    }

    private void repair(MemberId from, ChosenPage page) {
        assert page.from() <= chosenUpTo : "protocol rule 12: repairs slot " + page.from() + ", which is not chosen";
        if (page.truncatedUpTo() >= page.from()) {
            repairs.remove(page.from()); // reported again if the snapshot does not replace it
            install(from);
        } else if (!page.entries().isEmpty() && page.entries().getFirst().slot() == page.from()) {
            repairs.remove(page.from());
            repairedAt = NEVER;
            outbox.persist(List.of(new LogRecord.Learned(page.entries().getFirst())), List.of());
        }
    }

    private void tickRepairs(long now) {
        if (repairs.isEmpty() || installing || (repairedAt != NEVER && now - repairedAt < tuning.resendTicks())) {
            return;
        }
        MemberId next = nextSource(repairs.first() - 1);
        if (next != null) {
            repairedAt = now;
            source = next;
            outbox.send(next, new FetchChosen(repairs.first(), 1));
        }
    }

    // catch-up

    /** Requests the missing entries from this member now. */
    void fetchFrom(MemberId member, long now) {
        if (installing) {
            return;
        }
        source = member;
        fetchedAt = now;
        requestedUpTo = chosenUpTo;
        outbox.send(member, new FetchChosen(chosenUpTo + 1, answerBytes(tuning)));
    }

    /**
     * Fetches missing entries, unless earlier responses still wait for this node's disk. A new gap gets one tick to close,
     * because a heartbeat may overtake the values that it announces.
     */
    void tick(long now) {
        tickRepairs(now);
        if (chosenUpTo > chosenAtTick) {
            chosenAtTick = chosenUpTo;
            grewAt = now;
        }
        if (installing) {
            return;
        }
        if (!isBehind()) {
            behindSince = NEVER;
            fetchedAt = NEVER;
            early.clear();
            return;
        }
        if (behindSince == NEVER) {
            behindSince = now;
            return;
        }
        if (!mayStillArrive(now) && outbox.isDurable(lastWrite)) {
            fetchFromNext(now);
        }
    }

    /**
     * Whether the missing entries may be on their way: in the response to a request, or in the queue of a slow link from the leader.
     * A later entry shows that they are not in that queue.
     */
    private boolean mayStillArrive(long now) {
        if (fetchedAt != NEVER && now - fetchedAt < tuning.resendTicks() + slack(source)) {
            return true;
        }
        return acceptor.isEmpty() && now - Math.max(behindSince, grewAt) < slack(announcedBallot.member());
    }

    private long slack(@Nullable MemberId peer) {
        return peer == null ? 0 : outbox.roundTrips().slack(tuning, peer);
    }

    /**
     * Requests the missing entries from the next member that may have them. Installs a snapshot if all members have truncated
     * these entries, or those that may have them do not respond.
     */
    private void fetchFromNext(long now) {
        MemberId next = nextSource(chosenUpTo);
        if (!truncatedBy.isEmpty() && (next == null || now - truncatedSince > patience())) {
            truncatedElsewhere = Collections.min(truncatedBy.values());
            install(truncatedBy.firstEntry().getKey());
        } else if (next != null) {
            fetchFrom(next, now);
        }
    }

    /** The timeout for missing values that other members may have. */
    private long patience() {
        return 4L * tuning.resendTicks() + slack(source);
    }

    private void forgetRemoved(Configuration latest) {
        chosenElsewhere.keySet().removeIf(latest::isRemoved);
    }

    /** Whether values are missing, and none have arrived for a while. */
    boolean isStalled(long now) {
        return !installing && isBehind() && behindSince != NEVER && now - behindSince > patience();
    }

    /** Whether values are missing, and are not requested before earlier ones, or a snapshot, are durable. */
    boolean waitsForDisk() {
        return isBehind() && (installing || !outbox.isDurable(lastWrite));
    }

    /** Whether there is nothing to fetch. */
    boolean isIdle() {
        return repairs.isEmpty() && !isBehind();
    }

    private boolean isBehind() {
        return chosenAnywhere() > chosenUpTo;
    }

    /**
     * Returns the next member with more entries, in the order of ids, after the one that was asked last. Omits members that
     * have truncated the entries.
     */
    private @Nullable MemberId nextSource(long than) {
        MemberId first = null;
        MemberId after = null;
        for (Map.Entry<MemberId, Long> elsewhere : chosenElsewhere.entrySet()) {
            MemberId member = elsewhere.getKey();
            if (elsewhere.getValue() <= than || truncatedBy.containsKey(member)) {
                continue;
            }
            if (first == null) {
                first = member;
            }
            if (after == null && source != null && member.compareTo(source) > 0) {
                after = member;
            }
        }
        return after != null ? after : first;
    }

    private void deliver(long slot, Entry entry) {
        assert slot == chosenUpTo + 1 : "protocol rule 6: learns slot " + slot + " after " + chosenUpTo;
        AcceptedEntry accepted = acceptor.at(slot);
        if (accepted != null && !accepted.entry().equals(entry)) {
            overruled = Ballot.max(overruled, accepted.ballot());
        }
        chosenUpTo = slot;
        truncatedBy.clear();
        acceptor.chosenUpTo(slot);
        outbox.chosenUpTo(slot);
        if (entry instanceof Entry.Reconfiguration change && configurations.chosen(slot, change.configuration())) {
            forgetRemoved(change.configuration());
        }
        if (entry instanceof Entry.Unknown unknown) {
            outbox.add(new Effect.Halt("this version does not support log entry " + slot + " of kind " + unknown.kind()
                    + "; run the version of the other members"));
            return;
        }
        outbox.add(new Effect.Chosen(slot, entry));
    }

    void assertInvariants() {
        assert configurations.latestSlot() <= chosenUpTo : "protocol rule 10: uses a configuration that is not chosen";
    }
}
