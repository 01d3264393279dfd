package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Message.Promise;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Phase 1 of one ballot, for all slots from the first one that is not known to be chosen. Collects promises, each of which
 * counts when all its chunks have arrived, and keeps the value with the highest ballot for every slot. It accepts promises
 * as long as the ballot leads, because a slot of a later configuration needs promises of that configuration's members.
 *
 * <p>A promise does not count for slots that it reports as <em>faulty</em>: its sender may have accepted the value that is
 * chosen there. Alagappan and others, <em>Protocol-Aware Recovery for Consensus-Based Storage</em>, section 3.3.
 */
final class PhaseOne {
    private final Ballot ballot;
    private final long from;
    private final Map<MemberId, PartialPromises> partial = new TreeMap<>();
    private final List<MemberId> promisers = new ArrayList<>();
    private final NavigableMap<Long, AcceptedEntry> highest = new TreeMap<>();
    private final Map<MemberId, NavigableSet<Long>> faulty = new TreeMap<>();
    private long lastFaulty;
    private long chosenUpTo;
    private long truncatedUpTo;
    private @Nullable MemberId mostAdvanced;

    PhaseOne(Ballot ballot, long from) {
        this.ballot = ballot;
        this.from = from;
    }

    Ballot ballot() {
        return ballot;
    }

    long from() {
        return from;
    }

    /** The members whose promises are complete. */
    List<MemberId> promisers() {
        return promisers;
    }

    /** The longest chosen prefix among them: values up to here are fetched, never proposed. */
    long chosenUpTo() {
        return chosenUpTo;
    }

    /** The member with the longest chosen prefix. */
    @Nullable MemberId mostAdvanced() {
        return mostAdvanced;
    }

    /** The last slot that the log of {@link #mostAdvanced()} no longer has. */
    long truncatedUpTo() {
        return truncatedUpTo;
    }

    /** Whether promises of a majority of this configuration cover this slot. */
    boolean hasMajority(Configuration configuration, long slot) {
        if (faulty.isEmpty()) {
            return configuration.isMajority(promisers);
        }
        return configuration.isMajority(
                promisers.stream().filter(member -> !isFaulty(member, slot)).toList());
    }

    private boolean isFaulty(MemberId member, long slot) {
        NavigableSet<Long> slots = faulty.get(member);
        return slots != null && slots.contains(slot);
    }

    /** Whether this member's promise is complete and has no faulty slots. */
    boolean hasWholePromise(MemberId member) {
        return promisers.contains(member) && !faulty.containsKey(member);
    }

    /** The value with the highest ballot that a promising member accepted at this slot. */
    @Nullable AcceptedEntry accepted(long slot) {
        return highest.get(slot);
    }

    /** The highest slot at which a promising member accepted a value, even an unreadable one, or knows one to be chosen. */
    long lastSlot() {
        long last = Math.max(chosenUpTo, lastFaulty);
        return highest.isEmpty() ? last : Math.max(last, highest.lastKey());
    }

    /** Adds a chunk of a promise, and returns whether it contained anything new. */
    boolean onPromise(MemberId member, Promise promise) {
        if (promise.from() != from || hasWholePromise(member)) {
            return false;
        }
        PartialPromise received =
                partial.computeIfAbsent(member, key -> new PartialPromises()).of(promise);
        boolean isNew = received.add(promise);
        if (received.isComplete()) {
            partial.remove(member);
            merge(member, received);
        }
        return isNew;
    }

    private void merge(MemberId member, PartialPromise received) {
        if (!promisers.contains(member)) {
            promisers.add(member);
        }
        if (mostAdvanced == null || received.chosenUpTo > chosenUpTo) {
            chosenUpTo = received.chosenUpTo;
            truncatedUpTo = received.truncatedUpTo;
            mostAdvanced = member;
        }
        if (received.faulty.isEmpty()) {
            faulty.remove(member);
        } else {
            faulty.put(member, received.faulty);
            lastFaulty = Math.max(lastFaulty, received.faulty.last());
        }
        for (AcceptedEntry entry : received.entries.values()) {
            highest.merge(entry.slot(), entry, (a, b) -> a.ballot().isAbove(b.ballot()) ? a : b);
        }
    }

    /**
     * The chunks of an acceptor's promise. A second response may come from another state. Its chosen prefix may have
     * grown, or may have shrunk after a restart, and its chunks may be different. Any complete response is sufficient;
     * responses of different states are never combined.
     */
    private static final class PartialPromises {
        /** The maximum number of incomplete responses; the oldest is dropped. */
        private static final int MAX = 4;

        private final Deque<PartialPromise> answers = new ArrayDeque<>();

        PartialPromise of(Promise promise) {
            for (PartialPromise answer : answers) {
                if (answer.isPartOf(promise)) {
                    return answer;
                }
            }
            if (answers.size() == MAX) {
                answers.removeFirst();
            }
            answers.addLast(new PartialPromise(promise));
            return answers.getLast();
        }
    }

    /** The chunks of one response, combined by slot, regardless of their boundaries. */
    private static final class PartialPromise {
        private final NavigableMap<Long, AcceptedEntry> entries = new TreeMap<>();
        private final NavigableSet<Long> faulty;
        private final long chosenUpTo;
        private final long truncatedUpTo;
        private final int total;

        PartialPromise(Promise promise) {
            faulty = new TreeSet<>(promise.faulty());
            chosenUpTo = promise.chosenUpTo();
            truncatedUpTo = promise.truncatedUpTo();
            total = promise.total();
        }

        boolean isPartOf(Promise promise) {
            return promise.chosenUpTo() == chosenUpTo
                    && promise.truncatedUpTo() == truncatedUpTo
                    && promise.total() == total
                    && faulty.equals(new TreeSet<>(promise.faulty()));
        }

        boolean add(Promise promise) {
            int before = entries.size();
            for (AcceptedEntry entry : promise.entries()) {
                entries.put(entry.slot(), entry);
            }
            return entries.size() > before || isComplete();
        }

        boolean isComplete() {
            return entries.size() == total;
        }
    }
}
