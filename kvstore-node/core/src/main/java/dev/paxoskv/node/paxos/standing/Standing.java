package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.FormationStatus;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.JournalHistory;
import dev.paxoskv.node.paxos.formation.JournalMark;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import dev.paxoskv.node.paxos.standing.Verdict.Trust;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node may serve (protocol, "Who may serve"). Guards only report evidence to it, and ports only obey its
 * {@link #verdict}. Not thread-safe.
 */
public final class Standing {
    private final MemberId self;
    private final JournalHistory journal;
    private final Comparison comparison;
    private final ContentComparison content;
    private final ContentRounds rounds = new ContentRounds();
    private final OtherClusters others;
    private final Set<MemberId> accepting = new TreeSet<>();

    /** The last settled configuration and the newest one. */
    private List<Configuration> configurations = List.of();

    private @Nullable String missingFile;
    private boolean leaving;
    private boolean copying;
    private boolean retired;
    private String displacement;

    /**
     * The evidence that outlives a process.
     *
     * @param retired whether the removal of this member is settled
     * @param displacement why a member has rejected the address of this node; empty if none has
     */
    public record State(
            JournalHistory.State journal,
            Comparison.State comparison,
            ContentComparison.State content,
            OtherClusters.State others,
            boolean retired,
            String displacement) {
        /** The state of a directory that has saved none. */
        public static State empty() {
            return replacing(null);
        }

        /** The state of a directory whose cluster was just recovered from another one. */
        public static State replacing(OtherClusters.@Nullable Predecessor lost) {
            return new State(
                    JournalHistory.State.empty(),
                    new Comparison.State(List.of(), 0, new TreeMap<>()),
                    ContentComparison.State.EMPTY,
                    new OtherClusters.State(List.of(), List.of(), lost, false),
                    false,
                    "");
        }

        /**
         * The state after an administrator has overruled one cause. The known other clusters never count again. Members
         * that still have evidence bring it back.
         */
        public State readmitted(Cause cause) {
            return new State(
                    cause == Cause.ROLLED_BACK
                            ? new JournalHistory.State(journal.writers(), journal.marks(), false)
                            : journal,
                    cause == Cause.DIVERGED
                            ? new Comparison.State(comparison.digests(), comparison.completeAfter(), new TreeMap<>())
                            : comparison,
                    cause == Cause.DIVERGED ? ContentComparison.State.EMPTY : content,
                    cause == Cause.SECOND_CLUSTER ? others.readmitted() : others,
                    retired,
                    cause == Cause.OTHER_ADDRESS ? "" : displacement);
        }
    }

    /**
     * Continues with the saved evidence of a member.
     *
     * @param process the random id of this process
     * @param journalEnd the end of the journal before this process promises or accepts anything
     */
    public Standing(MemberId self, State saved, long process, long journalEnd) {
        this.self = self;
        journal = new JournalHistory(self, saved.journal(), process, journalEnd);
        comparison = new Comparison(saved.comparison());
        content = new ContentComparison(self, saved.content(), this::isMajority);
        others = new OtherClusters(saved.others());
        retired = saved.retired();
        displacement = saved.displacement();
        if (content.trust() == Trust.UNCONFIRMED) {
            rounds.request();
        }
    }

    /** Returns the state to save. */
    public State state() {
        return new State(journal.state(), comparison.state(), content.state(), others.state(), retired, displacement);
    }

    /** Takes the evidence of a rollback. */
    public JournalHistory journal() {
        return journal;
    }

    /** Takes the evidence of different data. */
    public Comparison comparison() {
        return comparison;
    }

    /** Takes the hashes of the stored data. */
    public ContentComparison content() {
        return content;
    }

    /** Decides when to compute these hashes. */
    public ContentRounds rounds() {
        return rounds;
    }

    /** The clusters that this node knows beside its own. */
    public OtherClusters others() {
        return others;
    }

    /** Sets the configurations that matter now, the newest one last. */
    public void configured(List<Configuration> current) {
        configurations = current;
        if (!current.isEmpty()) {
            leaving = current.getLast().isRemoved(self);
            comparison.forget(current.getLast().removed());
            current.getLast().removed().forEach(content::forget);
        }
    }

    /** Sets whether the applied state is a copy of an etcd that may have newer writes. */
    public void copies(boolean isCopying) {
        copying = isCopying;
    }

    /** The removal of this member is settled. */
    public void retire() {
        retired = true;
    }

    /** The next start would not find this file. That is not saved, because a start checks its files itself. */
    public void misses(String file) {
        missingFile = file;
    }

    /** A member does not find this node at its address. */
    public void displaced(String explanation) {
        displacement = explanation;
    }

    /** A member has found this node at its address. */
    public void located() {
        displacement = "";
    }

    /** A member takes the messages of this node, until it is {@link #disconnected}. */
    public void acceptedBy(MemberId member) {
        accepting.add(member);
        content.connected(member);
        if (isMajorityWith(accepting)) {
            others.reachedQuorum();
        }
    }

    public void disconnected(MemberId member) {
        accepting.remove(member);
        comparison.discount(member);
        content.disconnected(member);
        rounds.heard(member, null);
    }

    /** The node at an address has answered this one, which has these settings and this introduction. */
    public void answered(FormationPlan plan, Introduction own, String address, Introduction answer) {
        others.answered(plan, own, isMajorityWith(accepting), address, answer);
    }

    /**
     * Whether an answer, after {@link #answered}, lets this node set its data aside and join the cluster that replaces its own.
     * Never for a node that was removed, that served when it met that cluster, or whose process has the last copy of its
     * files.
     */
    public boolean isInvited(FormationPlan plan, Introduction own, String address, Introduction answer) {
        Membership theirs = answer.membership();
        return theirs != null
                && answer.serves()
                && verdict().isOutFor(Cause.SECOND_CLUSTER)
                && others.mayGiveUpDataFor(theirs.genesis().cluster())
                && new Meeting(plan, own, Objects.requireNonNull(own.membership()), address, answer, theirs).invites();
    }

    /** Whether this node has proof that its cluster must give way, and members that could serve with its votes. */
    public boolean isReplaced() {
        return others.hasProof()
                && configurations.stream()
                        .flatMap(each -> each.members().stream())
                        .anyMatch(member -> member.isStarted() && !member.id().equals(self));
    }

    /** Whether this node reaches no other member that it needs, and that could tell it of a rollback. */
    public boolean isOnItsOwn() {
        return accepting.isEmpty() || isOnlyVoter();
    }

    /**
     * Takes the evidence of a caller that this node's configuration lacks, if the answer at the caller's address proves it: the
     * caller is a member of this cluster, which expects a member at this node's address. A copy of the cluster expects none.
     *
     * @param marks the caller's marks of this member
     */
    public void testified(
            Introduction own, String address, Introduction answer, List<JournalMark> marks, long journalEnd) {
        Membership mine = Objects.requireNonNull(own.membership());
        Membership theirs = answer.membership();
        if (theirs == null
                || !theirs.genesis().equals(mine.genesis())
                || at(theirs, address).noneMatch(answer.member()::equals)) {
            return;
        }
        List<MemberId> expected = Stream.concat(
                        mine.latest().member(self).map(Member::peerAddress).stream(),
                        own.line().map(ListedPeer::peer).stream())
                .flatMap(here -> at(theirs, here))
                .toList();
        if (expected.contains(self)) {
            marks.stream().filter(mark -> mark.member().equals(self)).forEach(mark -> journal.heard(mark, journalEnd));
        } else if (!expected.isEmpty() && theirs.latest().isRemoved(self)) {
            retire();
        }
    }

    private static Stream<MemberId> at(Membership cluster, String address) {
        return cluster.latest().members().stream()
                .filter(member -> ListedPeer.same(member.peerAddress(), address))
                .map(Member::id);
    }

    /** Returns the verdict on a node that has no cluster. */
    public static Verdict verdict(FormationStatus formation) {
        Cause cause = switch (formation.phase()) {
            case WAITING, MISMATCH, JOINING, FORMED -> Cause.NOT_ADDED;
            case TAKEN, REJECTED -> Cause.WIPED;
            case REMOVED -> Cause.REMOVED;
        };
        return new Verdict(new Exclusion(cause, formation.text(), cause != Cause.NOT_ADDED), List.of());
    }

    /** Returns the verdict on this member. Cheap if nothing speaks against it. */
    public Verdict verdict() {
        List<MemberId> differing = comparison.differing();
        Trust history = trustInHistory(differing);
        Exclusion exclusion = exclusion(differing, history);
        List<MemberId> suspects = content.suspects();
        Trust worst = history.compareTo(content.trust()) > 0 ? history : content.trust();
        return exclusion == null && differing.isEmpty() && suspects.isEmpty() && !copying
                ? Verdict.IN
                : new Verdict(exclusion, differing, copying, worst, suspects);
    }

    /** Of several causes, the first one has the right advice. For example, a copy must not advise to replace its original. */
    private @Nullable Exclusion exclusion(List<MemberId> differing, Trust history) {
        if (missingFile != null && !retired) {
            // not final, because the end of the process would free the deleted files
            String advice =
                    isDisplaced() ? Advice.filesOfCopyMissing(missingFile) : Advice.filesMissing(self, missingFile);
            return new Exclusion(Cause.FILES_MISSING, advice, false);
        }
        if (retired || leaving) {
            return new Exclusion(Cause.REMOVED, Advice.removed(self), retired);
        }
        Optional<String> rival = others.reason();
        if (rival.isPresent()) {
            return new Exclusion(Cause.SECOND_CLUSTER, rival.get(), false);
        }
        if (isDisplaced()) {
            return new Exclusion(Cause.OTHER_ADDRESS, displacement, false);
        }
        if (journal.isRolledBack()) {
            return new Exclusion(Cause.ROLLED_BACK, Advice.rolledBack(self), true);
        }
        Optional<ContentComparison.Hash> ofMajority = content.outvotedBy();
        if (ofMajority.isPresent()) {
            return diverged(Advice.wrongContent(self, ofMajority.get().revision()));
        }
        List<MemberId> tied = content.tiedWith();
        return switch (history) {
            case TRUSTED -> tied.isEmpty() ? null : diverged(Advice.tied(self, tied));
            case UNCONFIRMED -> diverged(Advice.unconfirmed(self, differing, comparison.disputedSlot()));
            case OUTVOTED -> diverged(Advice.outvoted(self, differing, comparison.disputedSlot()));
        };
    }

    /** The only voter serves at any address, because no other member could record its move. */
    private boolean isDisplaced() {
        return !displacement.isEmpty() && accepting.isEmpty() && !isOnlyVoter();
    }

    private static Exclusion diverged(String advice) {
        return new Exclusion(Cause.DIVERGED, advice, false);
    }

    private Trust trustInHistory(List<MemberId> differing) {
        if (differing.isEmpty()
                || isMajorityWith(comparison.confirming().stream()
                        .filter(accepting::contains)
                        .toList())) {
            return Trust.TRUSTED;
        }
        return isMajority(differing) ? Trust.OUTVOTED : Trust.UNCONFIRMED;
    }

    private boolean isOnlyVoter() {
        return configurations.stream().anyMatch(each -> each.isMajority(List.of(self)));
    }

    private boolean isMajorityWith(Collection<MemberId> members) {
        List<MemberId> side = new ArrayList<>(members);
        side.add(self);
        return isMajority(side);
    }

    private boolean isMajority(Collection<MemberId> side) {
        return !configurations.isEmpty() && configurations.getLast().isMajority(side);
    }
}
