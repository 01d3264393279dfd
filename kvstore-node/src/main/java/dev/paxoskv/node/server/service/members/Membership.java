package dev.paxoskv.node.server.service.members;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Rejected;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.ClusterAdmin;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.replica.NodeAdmin;
import dev.paxoskv.node.server.replica.NodeAdmin.NodeIdentity;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.service.members.AdminException.Kind;
import dev.paxoskv.node.statemachine.AuthState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Changes the members of the cluster, for all interfaces. Each change is a compare-and-set on the configuration's epoch.
 * This class also reads the identity of a new member from the node, and transfers the leadership before the leader is
 * removed or demoted.
 *
 * <p>Thread-safe; no call blocks. A future fails with an {@link AdminException} or a {@link RequestException}. It describes
 * only the step that failed.
 */
public final class Membership {
    /** Number of attempts to transfer the leadership away from a member that is being removed or demoted. */
    private static final int TRANSFERS = 3;

    private final ClusterAdmin admin;
    private final NodeAdmin node;
    private final BiConsumer<@Nullable ChangeOutcome, @Nullable Throwable> observer;

    /** Creates the service for this node's cluster. */
    public Membership(ClusterAdmin admin, NodeAdmin node) {
        this(admin, node, (_, _) -> {});
    }

    private Membership(
            ClusterAdmin admin, NodeAdmin node, BiConsumer<@Nullable ChangeOutcome, @Nullable Throwable> observer) {
        this.admin = admin;
        this.node = node;
        this.observer = observer;
    }

    /** The same service for one request, which learns the end of each attempt to change a member before the next step. */
    public Membership observedBy(BiConsumer<@Nullable ChangeOutcome, @Nullable Throwable> request) {
        return new Membership(admin, node, request);
    }

    private CompletableFuture<ChangeOutcome> change(long expectedEpoch, Change change) {
        return admin.change(expectedEpoch, change).whenComplete(observer);
    }

    /** Returns the cluster as this node currently knows it. */
    public ClusterView view() {
        return admin.view();
    }

    /**
     * Whether this node serves other machines without authentication. Only a ready node knows whether authentication is
     * enabled.
     */
    public boolean isOpenToAnyone(AuthState auth) {
        return node.admitsRemoteClientsWithoutCertificate()
                && !auth.isEnabled()
                && view().node().isReady();
    }

    /** Returns the cluster, no older than the call: see {@link ClusterAdmin#confirmed()}. */
    public CompletableFuture<ClusterView> confirmed() {
        return admin.confirmed();
    }

    /**
     * Adds a member as a learner.
     *
     * @param expectedEpoch the epoch of the configuration to change
     * @param candidate the new member. Only the peer address is required. Missing details are read from the node, which must
     *     be running
     */
    public CompletableFuture<Added> add(long expectedEpoch, MemberDetails candidate) {
        if (candidate.peerAddress().isEmpty()) {
            return CompletableFuture.failedFuture(new AdminException(
                    Kind.INVALID, "peer is missing: give the new node's address for peers, as host:port"));
        }
        return completed(candidate).thenCompose(complete -> add(expectedEpoch, complete.asLearner()));
    }

    /** Returns the node that answers at an address in time. Fails if it belongs to another cluster. */
    CompletableFuture<Optional<MemberDetails>> runningAt(String address, long patienceNanos) {
        MemberDetails candidate = new MemberDetails(MemberId.NONE, "", address, "", "");
        return node.identify(address)
                .orTimeout(patienceNanos, TimeUnit.NANOSECONDS)
                .handle((found, failure) -> {
                    if (failure != null) {
                        return Optional.empty();
                    }
                    checkSame(candidate, found);
                    return Optional.of(candidate.orElse(found));
                });
    }

    /** Adds a member whose node starts later. */
    CompletableFuture<ChangeOutcome> reserve(long expectedEpoch, Change.Reserve reservation) {
        return change(expectedEpoch, reservation);
    }

    /** Counts the {@linkplain NodeAdmin#isSteady steady} members among these. */
    long steady(List<MemberId> members) {
        return members.stream().filter(node::isSteady).count();
    }

    private CompletableFuture<MemberDetails> completed(MemberDetails candidate) {
        if (candidate.isComplete()) {
            return CompletableFuture.completedFuture(candidate);
        }
        return node.identify(candidate.peerAddress()).handle((found, failure) -> {
            if (failure != null) {
                throw unreachable(failure);
            }
            checkSame(candidate, found);
            return candidate.orElse(found);
        });
    }

    private static RuntimeException unreachable(Throwable failure) {
        return switch (failure) {
            case CompletionException wrapped when wrapped.getCause() != null -> unreachable(wrapped.getCause());
            case RequestException rejected ->
                new AdminException(
                        Kind.NODE_UNREACHABLE, rejected.getMessage() + "; start the new node before you add it");
            default -> new CompletionException(failure);
        };
    }

    private void checkSame(MemberDetails candidate, NodeIdentity found) {
        if (!candidate.member().equals(MemberId.NONE) && !candidate.member().equals(found.member())) {
            throw new AdminException(
                    Kind.NODE_MISMATCH,
                    "the node at " + candidate.peerAddress() + " is member " + found.member() + ", not "
                            + candidate.member() + "; check the address");
        }
        boolean foreign = found.cluster()
                .filter(cluster -> admin.view()
                        .node()
                        .genesis()
                        .filter(genesis -> genesis.cluster().equals(cluster))
                        .isEmpty())
                .isPresent();
        if (foreign) {
            throw new AdminException(
                    Kind.NODE_MISMATCH,
                    "the node at " + candidate.peerAddress() + " belongs to another cluster, "
                            + found.cluster().orElseThrow()
                            + ". Check the address. Only if that cluster does not need the node, move its data aside,"
                            + " and start it with an empty data directory to add it to this one");
        }
    }

    private CompletableFuture<Added> add(long expectedEpoch, Member member) {
        return admin.confirmed().thenCompose(view -> {
            Optional<Rejected> taken = addressTaken(view, member);
            CompletableFuture<ChangeOutcome> outcome = taken.isPresent()
                    ? CompletableFuture.completedFuture(taken.get())
                    : change(expectedEpoch, new Change.AddLearner(member));
            return outcome.thenApply(done -> new Added(member, done));
        });
    }

    /** Two members with the same address would receive each other's messages. */
    private static Optional<Rejected> addressTaken(ClusterView view, Member member) {
        return view.configuration().stream()
                .flatMap(configuration -> configuration.members().stream())
                .filter(present -> !present.id().equals(member.id())
                        && Hosts.sameAddress(present.peerAddress(), member.peerAddress()))
                .findFirst()
                .map(present -> new Rejected(
                        Reason.ALREADY_MEMBER,
                        "member " + present.id() + " (" + present.name() + ") already has the address "
                                + member.peerAddress() + "; if that node has lost its disk, remove the member first"));
    }

    /** Promotes a learner that has caught up to a voter. */
    public CompletableFuture<ChangeOutcome> promote(long expectedEpoch, MemberId member) {
        return change(expectedEpoch, new Change.Promote(member));
    }

    /** Raises the feature level, if all members support it. */
    CompletableFuture<ChangeOutcome> raiseFeatures(long expectedEpoch, int level) {
        return admin.change(expectedEpoch, new Change.RaiseFeatures(level));
    }

    /** Removes a member permanently. If it leads, transfers the leadership first. */
    public CompletableFuture<ChangeOutcome> remove(long expectedEpoch, MemberId member) {
        return changeFollower(expectedEpoch, new Change.Remove(member), TRANSFERS);
    }

    /** Makes a voter a learner. If it leads, transfers the leadership first. */
    public CompletableFuture<ChangeOutcome> demote(long expectedEpoch, MemberId member) {
        return changeFollower(expectedEpoch, new Change.Demote(member), TRANSFERS);
    }

    private CompletableFuture<ChangeOutcome> changeFollower(long expectedEpoch, Change change, int transfers) {
        return change(expectedEpoch, change).thenCompose(outcome -> {
            boolean leads = outcome instanceof Rejected rejected && rejected.reason() == Reason.IS_LEADER;
            if (!leads || transfers == 0) {
                return CompletableFuture.completedFuture(outcome);
            }
            return admin.transfer(MemberId.NONE)
                    .thenCompose(moved -> moved instanceof Rejected
                            ? CompletableFuture.completedFuture(moved)
                            : changeFollower(expectedEpoch, change, transfers - 1));
        });
    }

    /**
     * Changes the name or the addresses of a member. The member keeps its data, and must be restarted with the new settings.
     *
     * @param expectedEpoch the epoch of the configuration to change
     * @param changes the member's id and the new details
     * @param force whether to change a peer address even if that could cost the quorum
     */
    public CompletableFuture<ChangeOutcome> update(long expectedEpoch, MemberDetails changes, boolean force) {
        return admin.confirmed().thenCompose(view -> {
            Optional<Member> present =
                    view.configuration().flatMap(configuration -> configuration.member(changes.member()));
            if (present.isEmpty()) {
                return CompletableFuture.completedFuture(noSuchMember(changes.member()));
            }
            Member changed = changes.changed(present.get());
            Optional<Rejected> taken = addressTaken(view, changed);
            if (taken.isPresent()) {
                return CompletableFuture.completedFuture(taken.get());
            }
            return !force
                            && MoveCheck.isNeeded(
                                    view.configuration().orElseThrow(), present.get(), changed.peerAddress())
                    ? move(expectedEpoch, view, present.get(), changed)
                    : change(expectedEpoch, new Change.Update(changed));
        });
    }

    /** The check holds only for the configuration that it has seen. */
    private CompletableFuture<ChangeOutcome> move(
            long expectedEpoch, ClusterView view, Member present, Member changed) {
        if (view.epoch() != expectedEpoch) {
            return CompletableFuture.completedFuture(Rejected.epochMoved(view.epoch(), expectedEpoch));
        }
        return new MoveCheck(node, view)
                .require(present, changed.peerAddress())
                .thenCompose(_ -> change(expectedEpoch, new Change.Update(changed)));
    }

    /** Transfers the leadership to this voter, or with {@link MemberId#NONE} to the most up-to-date one. */
    public CompletableFuture<ChangeOutcome> transfer(MemberId target) {
        return admin.transfer(target)
                .thenApply(outcome -> outcome instanceof Rejected rejected ? withNames(rejected) : outcome);
    }

    /** The protocol calls members by their ids, and people by their names. */
    private Rejected withNames(Rejected rejected) {
        String text = rejected.text();
        for (Member member : view().configuration().map(Configuration::members).orElse(List.of())) {
            text = text.replace("member " + member.id(), "member " + member.name());
        }
        return new Rejected(rejected.reason(), text);
    }

    /** Returns the error for a request that names an unknown member. */
    public static Rejected noSuchMember(MemberId member) {
        return new Rejected(Reason.NO_SUCH_MEMBER, "there is no member " + member + "; check the list of members");
    }

    /**
     * The result of adding a member.
     *
     * @param member the new member
     * @param outcome the result of the change
     */
    public record Added(Member member, ChangeOutcome outcome) {}
}
