package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clusters to which this node gives way (protocol, "Second clusters"). Their ids keep the members apart, but clients know
 * only addresses, and would use both stores as one. Only answers to this node's own questions count.
 * A node gives way
 *
 * <ul>
 *   <li>to a cluster that an administrator has declared to replace its own,
 *   <li>while it has no quorum, to a restored cluster that serves in the place of a member, and
 *   <li>while it is {@linkplain #isLone lone}, to a cluster that expects a member in its place.
 * </ul>
 *
 * <p>A node that was created to replace a cluster first asks that cluster's members. If one of them serves, the quorum is not
 * lost, so this node gives way, and never {@linkplain #declared declares} the replacement. A readmission turns a
 * replacement around: the readmitted node replaces its rival in the same way.
 *
 * <p>A claim that may be outdated is <em>provisional</em>: each answer is judged anew, and silence ends it. A proven one lasts
 * while the other cluster exists. Not thread-safe.
 */
public final class OtherClusters {
    /** The rounds of questions after which a provisional claim ends. One lost answer must not let clients in. */
    static final int ROUNDS_TO_LAPSE = 3;

    private static final int MAX_RIVALS = Configuration.MAX_MEMBERS;

    private final List<Claim> claims = new ArrayList<>();

    /** The clusters whose last answer from a serving node had no claim. That outweighs their members that lag. */
    private final SequencedSet<Genesis> withoutClaim = new LinkedHashSet<>();

    private final List<ClusterId> ignored;
    private final @Nullable Predecessor predecessor;
    private boolean served;
    private boolean declares;
    private long round;

    /** The first round in which this node no longer counts as one that has just served. */
    private long idleFromRound;

    /**
     * A cluster to which this node gives way.
     *
     * @param addresses where its members may still run
     * @param isProvisional whether the evidence counts only while it is repeated
     * @param metWhileServing whether this node's cluster had a quorum when the rival replaced it
     */
    public record Rival(
            ClusterId cluster, List<String> addresses, String text, boolean isProvisional, boolean metWhileServing) {
        Rival at(List<String> current) {
            return new Rival(cluster, current, text, isProvisional, metWhileServing);
        }
    }

    /**
     * The cluster that this one replaces.
     *
     * @param addresses the peer addresses of its other members, as far as the recovered or restored data lists them
     * @param byReadmission whether an administrator has readmitted this node against that cluster
     */
    public record Predecessor(ClusterId cluster, List<String> addresses, boolean byReadmission) {
        public Predecessor(ClusterId cluster, List<String> addresses) {
            this(cluster, addresses, false);
        }
    }

    /** A rival, the round in which it was last heard, and its members that have made the claim. */
    private record Claim(Rival rival, long round, List<MemberId> witnesses) {
        Claim without(String address) {
            return new Claim(rival.at(Meeting.without(rival.addresses().stream(), address)), round, witnesses);
        }
    }

    /**
     * What outlives a process.
     *
     * @param ignored the clusters beside which an administrator has told this node to serve
     * @param served whether this node was ready since its creation or readmission, so that it may have writes of its own
     */
    public record State(
            List<Rival> rivals,
            List<ClusterId> ignored,
            @Nullable Predecessor predecessor,
            boolean served) {
        /** The cluster that this one replaces. */
        public Optional<ClusterId> replaced() {
            return Optional.ofNullable(predecessor).map(Predecessor::cluster);
        }

        /** The first rival becomes the predecessor, which the next start asks again. All other known clusters are ignored. */
        State readmitted() {
            if (rivals.isEmpty()) {
                return this;
            }
            Rival first = rivals.getFirst();
            Predecessor next = predecessor != null && predecessor.cluster().equals(first.cluster())
                    ? predecessor
                    : new Predecessor(first.cluster(), first.addresses(), true);
            List<ClusterId> others = Stream.of(
                            ignored.stream(), rivals.stream().map(Rival::cluster), replaced().stream())
                    .flatMap(clusters -> clusters)
                    .filter(each -> !each.equals(first.cluster()))
                    .distinct()
                    .toList();
            return new State(List.of(), others, next, false);
        }
    }

    OtherClusters(State saved) {
        saved.rivals().forEach(rival -> claims.add(new Claim(rival, 0, List.of())));
        ignored = saved.ignored();
        predecessor = saved.predecessor();
        served = saved.served();
        declares = served;
    }

    State state() {
        return new State(claims.stream().map(Claim::rival).toList(), ignored, predecessor, served);
    }

    /** The cluster whose members this node tells to stop serving. There is none before {@link #askedPredecessor}. */
    public Optional<ClusterId> declared() {
        return Optional.ofNullable(predecessor).filter(_ -> declares).map(Predecessor::cluster);
    }

    /** The addresses to ask before this node declares a replacement. */
    public List<String> addressesOfPredecessor() {
        return predecessor == null || declares ? List.of() : predecessor.addresses();
    }

    /** Whether this node was readmitted, and has not yet asked whether its rival still serves. */
    public boolean mustAskFormerRival() {
        return predecessor != null && predecessor.byReadmission() && !declares;
    }

    /** Whether the cluster to replace may have members that this node cannot ask, so that it must wait for their calls. */
    public boolean awaitsCallsOfPredecessor() {
        return predecessor != null && !declares && predecessor.addresses().isEmpty();
    }

    /** The questions to {@link #addressesOfPredecessor} have been answered, or have timed out. */
    public void askedPredecessor() {
        declares |=
                claims.stream().noneMatch(claim -> isPredecessor(claim.rival().cluster()));
    }

    private boolean isPredecessor(ClusterId cluster) {
        return predecessor != null && predecessor.cluster().equals(cluster);
    }

    /** The addresses to ask whether the other clusters still exist. */
    public List<String> addresses() {
        return claims.stream()
                .flatMap(claim -> claim.rival().addresses().stream())
                .toList();
    }

    /**
     * Whether a node is the first member of a cluster that may exist by mistake. One that has had a second member is intended,
     * and so is a managed one. An invited voter counts only when it votes, because two clusters can accept one node's claim.
     */
    public static boolean isLone(FormationPlan plan, Introduction self) {
        Membership own = Objects.requireNonNull(self.membership());
        List<MemberId> expected = own.latest().members().stream()
                .filter(member -> !member.isStarted() || member.awaitsPromotion())
                .map(Member::id)
                .filter(id -> own.genesis().configuration().member(id).isPresent())
                .toList();
        return plan.mode() != FormationPlan.Mode.MANAGED
                && own.latest().members().size() - expected.size() == 1
                && !expected.contains(self.member())
                && own.latest().removed().isEmpty();
    }

    /** This node is ready for clients. */
    public void serves() {
        served = true;
        declares = true;
        idleFromRound = round + ROUNDS_TO_LAPSE;
    }

    /** A round of questions begins, which must include all {@link #addresses}. */
    public void nextRound() {
        round++;
        claims.removeIf(claim -> claim.rival().isProvisional() && round - claim.round() >= ROUNDS_TO_LAPSE);
    }

    void reachedQuorum() {
        claims.removeIf(claim -> claim.rival().isProvisional());
    }

    void answered(FormationPlan plan, Introduction self, boolean hasQuorum, String address, Introduction answer) {
        Membership own = Objects.requireNonNull(self.membership());
        Membership theirs = answer.membership();
        if (theirs != null
                && theirs.genesis().equals(own.genesis())
                && own.latest().member(answer.member()).isPresent()
                && !isLone(plan, self)) {
            // an old directory that returns does not take back what an administrator has declared
            claims.replaceAll(claim -> claim.rival().isProvisional() ? claim.without(address) : claim);
        } else if (theirs == null
                || theirs.genesis().equals(own.genesis())
                || (isOverruled(theirs.genesis().cluster()) && !isReversed(own, theirs, answer))) {
            forget(address);
        } else {
            judge(new Meeting(plan, self, own, address, answer, theirs), hasQuorum || self.serves());
        }
        claims.removeIf(claim -> claim.rival().addresses().isEmpty());
    }

    /** The cluster that this one was created to replace can declare the opposite only after a readmission, which is later. */
    private boolean isReversed(Membership own, Membership theirs, Introduction answer) {
        return predecessor != null
                && !predecessor.byReadmission()
                && predecessor.cluster().equals(theirs.genesis().cluster())
                && own.genesis().cluster().equals(answer.replaced());
    }

    private boolean isOverruled(ClusterId cluster) {
        return (declares && isPredecessor(cluster)) || ignored.contains(cluster);
    }

    /**
     * The data must stay in place if an administrator has chosen it over that cluster, or if this node may have acknowledged
     * writes after that cluster was created.
     */
    boolean mayGiveUpDataFor(ClusterId cluster) {
        return !isPredecessor(cluster)
                && !ignored.contains(cluster)
                && claims.stream()
                        .map(Claim::rival)
                        .noneMatch(each -> each.cluster().equals(cluster) && each.metWhileServing());
    }

    private void forget(String address) {
        claims.replaceAll(claim -> claim.without(address));
    }

    private void judge(Meeting meeting, boolean hasQuorum) {
        Optional<Claim> earlier =
                claims.stream().filter(claim -> meeting.isWith(claim.rival())).findFirst();
        int place = earlier.map(claims::indexOf).orElse(claims.size());
        Optional<Rival> known = earlier.map(Claim::rival);
        List<MemberId> witnesses =
                meeting.withAnswering(earlier.map(Claim::witnesses).orElse(List.of()));
        boolean isLone = isLone(meeting.plan(), meeting.self());
        // no answer refutes a proof: only a first member knows which cluster it replaces, and to remove a member
        // that has lost its disk must not put the empty store at its address into service
        Optional<Rival> found = known.filter(rival -> !rival.isProvisional()).or(() -> {
            if (isPredecessor(meeting.cluster())) {
                return againstPredecessor(meeting);
            }
            if (servesInPlaceOfFormerRival(meeting)) {
                return Optional.of(
                        meeting.rival(Advice.servesInPlaceOfRival(meeting.address(), meeting.cluster()), false));
            }
            return isLone ? againstLone(meeting, witnesses) : againstMember(meeting, hasQuorum);
        });

        forget(meeting.address());
        boolean speaksForAll = isLone && meeting.answer().serves();
        if (speaksForAll) {
            remember(meeting.theirs().genesis(), found.isPresent());
        }
        if (known.isPresent() && (found.isPresent() || speaksForAll)) {
            claims.remove(place);
        }
        if (found.isPresent() && claims.size() < MAX_RIVALS) {
            // the explanation names one node, and must not change with each answer of another
            Rival rival = known.filter(old -> old.isProvisional() == found.get().isProvisional())
                    .orElse(found.get());
            // an old member can still run in a place that they have only reserved
            List<String> addresses = isLone ? meeting.theirAddresses() : meeting.theirStartedAddresses();
            claims.add(place, new Claim(rival.at(addresses), round, witnesses));
        }
    }

    /** A readmission assumes that clients find nothing at the rival's addresses, but a restore may have taken one. */
    private boolean servesInPlaceOfFormerRival(Meeting meeting) {
        return mustAskFormerRival()
                && meeting.answer().serves()
                && addressesOfPredecessor().stream().anyMatch(each -> ListedPeer.same(each, meeting.address()));
    }

    /** The claim is a proof, because one that lapses would replace them at their next restart. */
    private static Optional<Rival> againstPredecessor(Meeting meeting) {
        boolean sharesAddress = meeting.hasMemberAtOwnAddress()
                || meeting.isInPlaceOfMember()
                || (meeting.isInOwnSettings() && meeting.hasThisNodeInSettings());
        return meeting.answer().serves() && sharesAddress
                ? Optional.of(meeting.rival(Advice.predecessorServes(meeting.address(), meeting.cluster()), false))
                : Optional.empty();
    }

    private Optional<Rival> againstMember(Meeting meeting, boolean hasQuorum) {
        if (meeting.isInPlaceOfMember() && meeting.declaresReplacement()) {
            // the first member that gives way takes the quorum from the others, who hear of it a moment later
            boolean wasServing = meeting.self().serves() || round < idleFromRound;
            String text = wasServing
                    ? Advice.replacedWhileServing(meeting.address(), meeting.cluster())
                    : Advice.replaced(meeting.address(), meeting.cluster(), meeting.invites());
            return Optional.of(new Rival(meeting.cluster(), meeting.theirAddresses(), text, false, wasServing));
        }
        return !hasQuorum
                        && meeting.isInPlaceOfMember()
                        && meeting.answer().serves()
                        && meeting.theirs().genesis().isRestored()
                ? Optional.of(meeting.rival(Advice.leftOver(meeting.address(), meeting.cluster()), true))
                : Optional.empty();
    }

    /** Any one node may have missed a removal, even one that serves after a pause. A majority has not. */
    private Optional<Rival> againstLone(Meeting meeting, List<MemberId> witnesses) {
        boolean serves = meeting.answer().serves();
        boolean isProven = serves && meeting.theirs().latest().isMajority(witnesses);
        if (!meeting.own().genesis().isRestored()) {
            return meeting.memberInOwnPlace()
                    .filter(_ ->
                            serves || !withoutClaim.contains(meeting.theirs().genesis()))
                    .map(lost -> meeting.rival(Advice.founded(meeting.address(), meeting.cluster(), lost), !isProven));
        }
        // a leftover without a quorum stops no restore, and only a node that serves stops one that may have writes
        boolean mayHaveWrites = served || meeting.self().serves();
        boolean sharesSettings = meeting.isInOwnSettings()
                && ((serves && meeting.hasThisNodeInSettings()) || (!mayHaveWrites && meeting.isSibling()));
        String text = Advice.restored(meeting.address(), meeting.cluster(), meeting.isSibling());
        return sharesSettings || (serves && meeting.hasMemberAtOwnAddress())
                ? Optional.of(meeting.rival(text, !sharesSettings && !isProven))
                : Optional.empty();
    }

    private void remember(Genesis cluster, boolean hasClaim) {
        if (hasClaim) {
            withoutClaim.remove(cluster);
            return;
        }
        withoutClaim.addLast(cluster);
        if (withoutClaim.size() > MAX_RIVALS) {
            withoutClaim.removeFirst();
        }
    }

    boolean hasProof() {
        return !claims.isEmpty()
                && claims.stream().anyMatch(claim -> !claim.rival().isProvisional());
    }

    Optional<String> reason() {
        return claims.isEmpty()
                ? Optional.empty()
                : Optional.of(claims.getFirst().rival().text());
    }
}
