package dev.paxoskv.node.paxos.model;

import dev.paxoskv.node.feature.FeatureLevel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The members of a cluster, as a configuration command lists them.
 *
 * @param epoch numbers the configurations of a cluster, from 1 for its genesis
 * @param members the members, ordered by id
 * @param removed the ids of removed members, in the order of their removal: the last {@link #MAX_REMOVED}
 * @param featureLevel the log format: a protocol version that all members support
 */
public record Configuration(long epoch, List<Member> members, List<MemberId> removed, int featureLevel) {

    /** The maximum number of members. */
    public static final int MAX_MEMBERS = 64;

    /** The maximum number of removed members to remember. */
    public static final int MAX_REMOVED = 1024;

    /** The feature level with which a single founder starts. */
    public static final int BASE_LEVEL = FeatureLevel.BASE.number();

    /**
     * Sorts the members by id.
     *
     * @throws IllegalArgumentException if two members share an id or a name, or if there is no voter. Also if there are
     *     more than {@link #MAX_MEMBERS} members, or if a member is in the list of removed members
     */
    public Configuration {
        List<Member> ordered = new ArrayList<>(members);
        ordered.sort(Comparator.comparing(Member::id));
        members = List.copyOf(ordered);
        if (members.size() > MAX_MEMBERS) {
            throw new IllegalArgumentException("a cluster has at most " + MAX_MEMBERS + " members");
        }
        if (members.stream().map(Member::id).distinct().count() != members.size()
                || members.stream().map(Member::name).distinct().count() != members.size()) {
            throw new IllegalArgumentException("two members of a configuration share an id or a name: " + members);
        }
        if (members.stream().noneMatch(member -> member.role() == Member.Role.VOTER)) {
            throw new IllegalArgumentException("a configuration needs at least one voter");
        }
        removed = List.copyOf(removed.subList(Math.max(0, removed.size() - MAX_REMOVED), removed.size()));
        if (members.stream().map(Member::id).anyMatch(removed::contains)) {
            throw new IllegalArgumentException("a removed member is listed as a member: " + members);
        }
    }

    /** Returns a configuration at the base level without removed members. */
    public Configuration(long epoch, List<Member> members) {
        this(epoch, members, List.of(), BASE_LEVEL);
    }

    /** Returns the next configuration, with this change. Does not check whether the change is allowed. */
    public Configuration after(Change change) {
        List<Member> next = new ArrayList<>(members);
        List<MemberId> gone = new ArrayList<>(removed);
        int level = featureLevel;
        switch (change) {
            case Change.AddLearner(Member added) -> next.add(added.as(Member.Role.LEARNER));
            case Change.Reserve reserve -> next.add(reserve.member());
            case Change.Claim(Member node, MemberId directory) ->
                next.replaceAll(member ->
                        member.id().equals(node.id()) ? member.describedAs(node).claimedBy(directory) : member);
            case Change.Promote(MemberId id) ->
                next.replaceAll(member -> member.id().equals(id) ? member.as(Member.Role.VOTER) : member);
            case Change.Demote(MemberId id) ->
                next.replaceAll(member -> member.id().equals(id) ? member.afterDemotion() : member);
            case Change.Remove(MemberId id) -> {
                next.removeIf(member -> member.id().equals(id));
                gone.add(id);
            }
            case Change.Update(Member updated) ->
                next.replaceAll(member -> member.id().equals(updated.id()) ? member.describedAs(updated) : member);
            case Change.RaiseFeatures(int higher) -> level = higher;
        }
        return new Configuration(epoch + 1, next, gone, level);
    }

    /** Returns the ids of the voters, ascending. Runs for every read, so it uses no stream. */
    public List<MemberId> voters() {
        List<MemberId> voters = new ArrayList<>(members.size());
        for (Member member : members) {
            if (member.role() == Member.Role.VOTER) {
                voters.add(member.id());
            }
        }
        return Collections.unmodifiableList(voters);
    }

    /** Returns the member with this id, if there is one. */
    public Optional<Member> member(MemberId id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    /** Returns the member that this data directory may act as, if there is one. */
    public Optional<Member> ofDirectory(MemberId directory) {
        return members.stream()
                .filter(member -> member.directory().equals(directory))
                .findFirst();
    }

    /** Returns the member with this name, if there is one. */
    public Optional<Member> named(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /** Whether a member with this id was removed. */
    public boolean isRemoved(MemberId id) {
        return removed.contains(id);
    }

    /** Whether this id is one of the voters. */
    public boolean isVoter(MemberId id) {
        for (Member member : members) {
            if (member.id().equals(id)) {
                return member.role() == Member.Role.VOTER;
            }
        }
        return false;
    }

    /** Whether these members include more than half of the voters. Other members do not count. */
    public boolean isMajority(Collection<MemberId> ids) {
        int voters = 0;
        int among = 0;
        for (Member member : members) {
            if (member.role() == Member.Role.VOTER) {
                voters++;
                if (ids.contains(member.id())) {
                    among++;
                }
            }
        }
        return among > voters / 2;
    }
}
