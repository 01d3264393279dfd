package dev.paxoskv.node.simulation.oracles;

import static dev.paxoskv.node.simulation.Violation.require;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.simulation.Describe;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Computes which configuration governs each slot, C(s), only from what is chosen. Checks each configuration against the
 * one before it.
 */
public final class MembershipOracle {
    private final Describe describe;
    private final int alpha;
    private final NavigableMap<Long, Configuration> bySlot = new TreeMap<>();
    private final TreeSet<MemberId> everRemoved = new TreeSet<>();
    private final Map<MemberId, MemberId> directories = new TreeMap<>();
    private long prefix;
    private boolean checksDisabled;

    MembershipOracle(Genesis genesis, Describe describe) {
        this.describe = describe;
        alpha = genesis.alpha();
        bySlot.put(0L, genesis.configuration());
    }

    /** Disables the checks: configurations may follow each other in any way. */
    public void disableChecks() {
        checksDisabled = true;
    }

    /**
     * Whether a scenario makes invalid changes on purpose. Then the {@link AgreementOracle} must find the violation.
     */
    boolean checksDisabled() {
        return checksDisabled;
    }

    /** The configuration that governs a slot, C(slot). A node may use a slot only if this is decided. */
    Configuration governing(long slot) {
        require(
                isKnown(slot),
                "alpha rule",
                () -> "slot " + slot + " is in use before its configuration is decided: chosen prefix " + prefix);
        return bySlot.floorEntry(Math.max(0, slot - alpha)).getValue();
    }

    /** Whether these are more than half of a configuration's voters. */
    public static boolean isMajority(Configuration configuration, Collection<MemberId> members) {
        List<MemberId> voters = new ArrayList<>();
        for (Member member : configuration.members()) {
            if (member.role() == Member.Role.VOTER) {
                voters.add(member.id());
            }
        }
        return 2 * voters.stream().filter(members::contains).count() > voters.size();
    }

    /** Whether it is decided which configuration governs a slot. */
    boolean isKnown(long slot) {
        return slot <= prefix + alpha;
    }

    /** The next slot is chosen. */
    void chosen(long slot, Entry entry) {
        prefix = slot;
        // of two configurations with the same epoch, only the first in the log counts
        if (entry instanceof Entry.Reconfiguration(Configuration next) && next.epoch() > latest().epoch()) {
            if (checksDisabled) {
                everRemoved.addAll(next.removed());
            } else {
                checkChange(slot, latest(), next);
            }
            bySlot.put(slot, next);
        }
    }

    private void checkChange(long slot, Configuration before, Configuration next) {
        String what =
                "slot " + slot + " changes " + describe.configuration(before) + " to " + describe.configuration(next);
        require(next.epoch() == before.epoch() + 1, "epochs ascend by one", () -> what);
        Entry entry = new Entry.Reconfiguration(next);
        require(Entry.decode(entry.encoded()).equals(entry), "configurations survive their encoding", () -> what);
        TreeSet<MemberId> changed = new TreeSet<>();
        for (Member member : next.members()) {
            if (next.isVoter(member.id()) != before.isVoter(member.id())) {
                changed.add(member.id());
            }
            require(member.isStarted() || member.role() == Member.Role.LEARNER, "claim before vote", () -> what);
            require(
                    before.featureLevel() >= FeatureLevel.RESERVATIONS.number()
                            || (member.reservation() == null
                                    && member.clientUrls().isEmpty()),
                    "the feature level allows the change",
                    () -> what);
            checkDemotion(before, next, member, what);
            boolean known = before.member(member.id()).isPresent();
            require(
                    known || member.role() == Member.Role.LEARNER,
                    "learners first",
                    () -> what + ": " + describe.member(member.id()) + " is added as a voter");
            require(
                    !everRemoved.contains(member.id()),
                    "removed members never return",
                    () -> what + ": " + describe.member(member.id()) + " was removed");
        }
        for (Member member : before.members()) {
            if (next.member(member.id()).isPresent()) {
                continue;
            }
            if (member.role() == Member.Role.VOTER) {
                changed.add(member.id());
            }
            everRemoved.add(member.id());
            require(
                    next.isRemoved(member.id()),
                    "removals are recorded",
                    () -> what + " but does not list " + describe.member(member.id()) + " as removed");
        }
        require(changed.size() <= 1, "one voter at a time", () -> what);
        require(next.featureLevel() >= before.featureLevel(), "feature level never decreases", () -> what);
    }

    private static void checkDemotion(Configuration before, Configuration next, Member member, String what) {
        boolean hasVoted = before.isVoter(member.id())
                || before.member(member.id()).filter(Member::demoted).isPresent();
        require(member.demoted() == (hasVoted && !next.isVoter(member.id())), "demotions are recorded", () -> what);
        if (member.demoted()) {
            require(!member.awaitsPromotion(), "demoted members stay learners", () -> what);
            require(
                    next.featureLevel() >= FeatureLevel.FOLLOW.number(),
                    "the feature level allows the change",
                    () -> what);
        }
    }

    /** A data directory that was empty has stored the genesis, and acts as this member from now on. */
    public void occupied(MemberId member, MemberId directory) {
        boolean isFounder = bySlot.firstEntry().getValue().member(member).isPresent();
        require(
                directories.putIfAbsent(member, directory) == null && !isFounder,
                "one directory for a member",
                () -> directory + " is the second directory that acts as " + describe.member(member));
    }

    /** The latest chosen configuration. */
    public Configuration latest() {
        return bySlot.lastEntry().getValue();
    }

    /** The slot of the latest chosen configuration; 0 for the genesis. */
    long latestSlot() {
        return bySlot.lastKey();
    }

    /** The last slot that the previous configuration governs; 0 if there is none. */
    long lastSlotOfPreviousConfiguration() {
        return latestSlot() == 0 ? 0 : latestSlot() + alpha - 1;
    }

    /**
     * The configurations that govern the next slot and later ones. Until the latest one is settled, the previous one
     * too.
     */
    public List<Configuration> inForce(boolean settled) {
        long first = bySlot.floorKey(Math.max(0, prefix + 1 - alpha));
        Long before = bySlot.lowerKey(first);
        boolean past = settled || before == null || first != latestSlot();
        long from = past ? first : before;
        return new ArrayList<>(bySlot.tailMap(from, true).values());
    }

    /** Whether this configuration is chosen at this slot; the genesis is at slot 0. */
    boolean isChosen(long slot, Configuration configuration) {
        return configuration.equals(bySlot.get(slot));
    }

    /** Whether a chosen configuration lists or listed this member. */
    public boolean wasMember(MemberId member) {
        return everRemoved.contains(member) || latest().member(member).isPresent();
    }

    /** Whether a chosen configuration has removed this member. */
    public boolean isRemoved(MemberId member) {
        return everRemoved.contains(member);
    }

    /** Whether a configuration can be the result of a change. */
    static boolean canResultFrom(Configuration made, Change change) {
        return switch (change) {
            case Change.AddLearner(Member member) -> made.member(member.id()).isPresent() && !made.isVoter(member.id());
            case Change.Reserve reserve -> made.members().contains(reserve.member());
            case Change.Claim(Member member, MemberId directory) ->
                made.ofDirectory(directory)
                        .filter(owned -> owned.id().equals(member.id()))
                        .isPresent();
            case Change.Promote(MemberId member) -> made.isVoter(member);
            case Change.Demote(MemberId member) -> made.member(member).isPresent() && !made.isVoter(member);
            case Change.Remove(MemberId member) -> made.isRemoved(member);
            case Change.Update(Member member) -> made.named(member.name()).isPresent();
            case Change.RaiseFeatures(int level) -> made.featureLevel() == level;
        };
    }

    /** Whether a configuration before the latest one has already removed this member. */
    boolean isRemovedBefore(MemberId member) {
        Map.Entry<Long, Configuration> before = bySlot.lowerEntry(latestSlot());
        return before != null && before.getValue().isRemoved(member);
    }

    /** The configuration commands chosen up to a slot, without the genesis. */
    SortedMap<Long, Configuration> upTo(long slot) {
        return new TreeMap<>(bySlot.subMap(0L, false, slot, true));
    }
}
