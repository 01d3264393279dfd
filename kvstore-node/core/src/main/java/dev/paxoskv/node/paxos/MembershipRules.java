package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Rejected;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the changes that a leader makes, in addition to the alpha rule. The leader changes one voter at a time,
 * and adds members as learners first. It removes or demotes a voter only if the remaining voters still have a quorum. A mistake
 * here affects availability; only the rule for claims concerns safety.
 */
final class MembershipRules {
    private final ProgressTracker progress;
    private final MemberId self;
    private final int version;

    MembershipRules(ProgressTracker progress, MemberId self, int version) {
        this.progress = progress;
        this.self = self;
        this.version = version;
    }

    /** Returns why a change is rejected, or null if it is possible. */
    @Nullable Rejected rejection(Configuration latest, Change change, long leadsSince, long now) {
        // this rise needs no more than any other change does, so it can always come first
        if (latest.featureLevel() < Envelope.OLDEST_VERSION && !(change instanceof Change.RaiseFeatures)) {
            return new Rejected(Reason.FEATURE_LEVEL, "the cluster is raising its feature level: retry");
        }
        return switch (change) {
            case Change.AddLearner(Member member) -> cannotAdd(latest, member);
            case Change.Reserve reserve -> cannotAdd(latest, reserve.member());
            case Change.Claim(Member member, MemberId directory) -> cannotClaim(latest, member, directory);
            case Change.Promote(MemberId id) -> cannotPromote(latest, id, now);
            case Change.Demote(MemberId id) -> cannotDemote(latest, id, leadsSince, now);
            case Change.Remove(MemberId id) -> cannotRemove(latest, id, leadsSince, now);
            case Change.Update(Member member) -> cannotUpdate(latest, member);
            case Change.RaiseFeatures(int level) -> cannotRaiseFeatures(latest, level, now);
        };
    }

    private @Nullable Rejected cannotAdd(Configuration latest, Member member) {
        if (member.id().equals(MemberId.NONE)) {
            return new Rejected(Reason.NO_SUCH_MEMBER, "the member id must not be 0");
        }
        if (latest.isRemoved(member.id())) {
            return new Rejected(
                    Reason.REMOVED_MEMBER,
                    "member " + member.id()
                            + " was removed, and its id cannot be used again: start the node with an empty data"
                            + " directory to get a new id");
        }
        if (latest.member(member.id()).isPresent()
                || latest.ofDirectory(member.id()).isPresent()) {
            return new Rejected(Reason.ALREADY_MEMBER, "member " + member.id() + " is already in the cluster");
        }
        if (latest.named(member.name()).isPresent()) {
            return new Rejected(
                    Reason.ALREADY_MEMBER,
                    "the cluster already has a member named " + member.name()
                            + ": choose another name, or remove that member first if it is lost");
        }
        if (latest.members().size() >= Configuration.MAX_MEMBERS) {
            return new Rejected(
                    Reason.TOO_MANY_MEMBERS,
                    "the cluster already has the maximum number of members, " + Configuration.MAX_MEMBERS);
        }
        return null;
    }

    /** A second directory would vote without the promises of the first one, so safety depends on this rule. */
    private @Nullable Rejected cannotClaim(Configuration latest, Member member, MemberId directory) {
        Member reserved = latest.member(member.id()).orElse(null);
        if (reserved == null) {
            return noSuchMember(latest, member.id());
        }
        if (reserved.isStarted()) {
            return new Rejected(Reason.ALREADY_MEMBER, "member " + member.id() + " already has a data directory");
        }
        if (latest.ofDirectory(directory).isPresent() || latest.isRemoved(directory)) {
            return new Rejected(Reason.ALREADY_MEMBER, "data directory " + directory + " belongs to another member");
        }
        if (!reserved.peerAddress().equals(member.peerAddress())) {
            return new Rejected(
                    Reason.EPOCH_MOVED, "member " + member.id() + " has moved to " + reserved.peerAddress());
        }
        return cannotUpdate(latest, member);
    }

    private @Nullable Rejected cannotPromote(Configuration latest, MemberId id, long now) {
        Member learner = latest.member(id).orElse(null);
        if (learner == null) {
            return noSuchMember(latest, id);
        }
        if (learner.role() == Member.Role.VOTER) {
            return new Rejected(Reason.NOT_A_LEARNER, "member " + id + " is already a voter");
        }
        if (!progress.isCaughtUp(id, now)) {
            return new Rejected(
                    Reason.NOT_CAUGHT_UP,
                    "member " + id
                            + " has not caught up or is not reachable; check its progress in the cluster's status,"
                            + " and retry once it has caught up");
        }
        return null;
    }

    private @Nullable Rejected cannotDemote(Configuration latest, MemberId id, long leadsSince, long now) {
        if (latest.member(id).isEmpty()) {
            return noSuchMember(latest, id);
        }
        if (!latest.isVoter(id)) {
            return new Rejected(Reason.NOT_A_VOTER, "member " + id + " is already a learner");
        }
        return cannotRemoveVoter(latest, id, leadsSince, now);
    }

    private @Nullable Rejected cannotRemove(Configuration latest, MemberId id, long leadsSince, long now) {
        Member member = latest.member(id).orElse(null);
        if (member == null) {
            return noSuchMember(latest, id);
        }
        return member.role() == Member.Role.VOTER ? cannotRemoveVoter(latest, id, leadsSince, now) : null;
    }

    private @Nullable Rejected cannotRemoveVoter(Configuration latest, MemberId id, long leadsSince, long now) {
        List<MemberId> voters = new ArrayList<>(latest.voters());
        voters.remove(id);
        if (voters.isEmpty()) {
            return new Rejected(
                    Reason.LAST_VOTER, "member " + id + " is the only voter: add and promote another one first");
        }
        if (id.equals(self)) {
            return new Rejected(
                    Reason.IS_LEADER,
                    "member " + id + " is the leader: transfer the leadership to another voter, then retry");
        }
        long ready =
                voters.stream().filter(voter -> progress.isCaughtUp(voter, now)).count();
        if (ready > voters.size() / 2) {
            return null;
        }
        long unknown = voters.stream()
                .filter(voter -> progress.mayAnswerSoon(voter, leadsSince, now))
                .count();
        return ready + unknown > voters.size() / 2
                ? new Rejected(Reason.NOT_LEADER, "the leader has not heard from a majority of the voters yet: retry")
                : new Rejected(
                        Reason.UNSAFE,
                        "of the " + voters.size() + " remaining voters only " + ready
                                + " are reachable and have caught up, which is not a majority. Repair the other"
                                + " members first");
    }

    private @Nullable Rejected cannotUpdate(Configuration latest, Member member) {
        Member before = latest.member(member.id()).orElse(null);
        if (before == null) {
            return noSuchMember(latest, member.id());
        }
        Member other = latest.named(member.name()).orElse(before);
        if (!other.id().equals(member.id())) {
            return new Rejected(Reason.ALREADY_MEMBER, "the cluster has another member named " + member.name());
        }
        return null;
    }

    private @Nullable Rejected cannotRaiseFeatures(Configuration latest, int level, long now) {
        if (level <= latest.featureLevel()) {
            return new Rejected(
                    Reason.FEATURE_LEVEL, "the feature level is " + latest.featureLevel() + " and can only rise");
        }
        if (level > supportedLevel(latest, now)) {
            return new Rejected(Reason.FEATURE_LEVEL, "not all members support feature level " + level + " yet");
        }
        return null;
    }

    /**
     * The newest feature level that every started member supports, including learners. One that is not reachable counts as the
     * oldest version with which it could connect again.
     */
    int supportedLevel(Configuration latest, long now) {
        return latest.members().stream()
                .filter(Member::isStarted)
                .map(Member::id)
                .mapToInt(member -> progress.isHeard(member, now) ? progress.version(member) : Envelope.OLDEST_VERSION)
                .reduce(version, Math::min);
    }

    private static Rejected noSuchMember(Configuration latest, MemberId id) {
        return latest.isRemoved(id)
                ? new Rejected(Reason.REMOVED_MEMBER, "member " + id + " was already removed")
                : new Rejected(Reason.NO_SUCH_MEMBER, "the cluster has no member " + id);
    }
}
