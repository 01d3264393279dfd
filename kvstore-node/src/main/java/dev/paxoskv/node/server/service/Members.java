package dev.paxoskv.node.server.service;

import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.service.members.MemberChanges;
import dev.paxoskv.node.server.service.members.MemberDetails;
import dev.paxoskv.node.server.service.members.Membership;
import dev.paxoskv.node.server.undo.UndoHistory;
import dev.paxoskv.node.statemachine.FollowState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The members of the cluster. A change with an epoch is {@linkplain Membership tried once}, and one without is
 * {@linkplain MemberChanges retried}. Suppliers can throw if their input is invalid: a client without the permission is not
 * told why.
 */
public final class Members {
    /** The time to retry a change if the client has set no deadline. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** How long a change with an epoch waits until it is complete. Short, because clients with short timeouts must learn that it was made. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The answer is sent this long before the client's deadline. */
    private static final long MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Access access;
    private final Membership membership;
    private final PastReads past;

    Members(Access access, Membership membership, PastReads past) {
        this.past = past;
        this.access = access;
        this.membership = membership;
    }

    /** The cluster as this node knows it, in every state. If it is {@code confirmed}, it is no older than the request. */
    public CompletableFuture<ClusterView> view(RequestContext request, boolean confirmed) {
        access.rights(request).requireLogin();
        return confirmed ? membership.confirmed() : CompletableFuture.completedFuture(membership.view());
    }

    /**
     * The same for clients that may replace their endpoints with the answer. While a cut-over moves them, a confirmed view waits
     * like a write, because after an abort they would never find back to etcd.
     */
    public CompletableFuture<ClusterView> discover(RequestContext request, boolean confirmed) {
        boolean wasSwitching = isSwitching();
        return view(request, confirmed)
                .thenCompose(view -> confirmed && (wasSwitching || isSwitching())
                        ? access.awaitLive(request).thenApply(_ -> view)
                        : CompletableFuture.completedFuture(view));
    }

    private boolean isSwitching() {
        FollowState state = access.follow();
        return !state.isLive() && state.finalRevision() != 0;
    }

    /** Whether this node serves other machines without authentication. */
    public boolean isOpenToAnyone() {
        return membership.isOpenToAnyone(access.node().auth());
    }

    /** An argument with the text that the client sent for it, which goes into the audit log even if it is invalid. */
    public record Given<T>(String text, Supplier<T> parser) {}

    /** A new member, and a configuration that has it. */
    public record Joined(Member member, ClusterView view) {}

    /** Adds a learner. */
    public CompletableFuture<Membership.Added> add(
            RequestContext request, LongSupplier epoch, Supplier<MemberDetails> node) {
        return once(request, "add a member", () -> of(request).add(epoch.getAsLong(), node.get()))
                .thenCompose(added -> settled(added.outcome()).thenApply(_ -> added));
    }

    /** See {@link MemberChanges#add}. */
    public CompletableFuture<Joined> add(
            RequestContext request, Given<String> peer, boolean asLearner, Supplier<RuntimeException> taken) {
        return retried(request, "add member " + peer.text(), changes -> {
            String address = peer.parser().get();
            return changes.add(address, asLearner, taken)
                    .thenApply(
                            view -> new Joined(MemberChanges.at(view, address).orElseThrow(), view));
        });
    }

    /** Promotes a learner that has caught up to a voter. */
    public CompletableFuture<ChangeOutcome> promote(
            RequestContext request, LongSupplier epoch, Given<MemberId> member) {
        return once(
                        request,
                        "promote member " + member.text(),
                        () -> of(request)
                                .promote(epoch.getAsLong(), member.parser().get()))
                .thenCompose(this::settled);
    }

    public CompletableFuture<ClusterView> promote(RequestContext request, MemberId member) {
        return retried(request, "promote member " + member, changes -> changes.promote(member));
    }

    /** Makes a voter a learner. */
    public CompletableFuture<ChangeOutcome> demote(RequestContext request, LongSupplier epoch, Given<MemberId> member) {
        return once(
                        request,
                        "demote member " + member.text(),
                        () -> of(request)
                                .demote(epoch.getAsLong(), member.parser().get()))
                .thenCompose(this::settled);
    }

    /** Removes a member permanently, but not before the others have copied its undo history. */
    public CompletableFuture<ChangeOutcome> remove(RequestContext request, LongSupplier epoch, Given<MemberId> member) {
        return once(request, "remove member " + member.text(), () -> {
                    long expected = epoch.getAsLong();
                    MemberId leaving = member.parser().get();
                    UndoHistory undo = past.undo();
                    return (undo == null ? CompletableFuture.completedFuture(false) : undo.isOnlyAt(leaving))
                            .thenCompose(isNeeded -> isNeeded
                                    ? CompletableFuture.<ChangeOutcome>completedFuture(
                                            new ChangeOutcome.Rejected(
                                                    ChangeOutcome.Reason.BUSY,
                                                    "the other members are still copying the undo history of this one; try again soon, or stop it to give up that history"))
                                    : of(request).remove(expected, leaving));
                })
                .thenCompose(this::settled);
    }

    public CompletableFuture<ClusterView> remove(RequestContext request, MemberId member) {
        return retried(request, "remove member " + member, changes -> changes.remove(member));
    }

    /** Changes the name or the addresses of a member. */
    public CompletableFuture<ChangeOutcome> update(
            RequestContext request, LongSupplier epoch, Given<MemberDetails> member, BooleanSupplier force) {
        return once(request, "update member " + member.text(), () -> {
                    boolean forced = force.getAsBoolean();
                    return of(request).update(epoch.getAsLong(), member.parser().get(), forced);
                })
                .thenCompose(this::settled);
    }

    public CompletableFuture<ClusterView> update(RequestContext request, MemberId member, Supplier<String> peer) {
        return retried(request, "update member " + member, changes -> changes.update(member, peer));
    }

    /** Transfers the leadership to a voter, or with {@link MemberId#NONE} to the most up-to-date one. */
    public CompletableFuture<ChangeOutcome> transfer(RequestContext request, Supplier<MemberId> target) {
        return once(request, "transfer the leadership", () -> membership.transfer(target.get()));
    }

    /** The same for a client that must name the voter. */
    public CompletableFuture<ChangeOutcome> transferTo(RequestContext request, MemberId target) {
        return once(request, "transfer the leadership to " + target, () -> {
            if (target.equals(MemberId.NONE)) {
                throw new MemberChanges.Rejection(ChangeOutcome.Reason.BAD_TARGET);
            }
            return membership.transfer(target);
        });
    }

    /** Returns the error for a request that names an unknown member. */
    public static ChangeOutcome.Rejected noSuchMember(MemberId member) {
        return Membership.noSuchMember(member);
    }

    private CompletableFuture<ChangeOutcome> settled(ChangeOutcome outcome) {
        return outcome instanceof ChangeOutcome.Done done
                ? new MemberChanges(membership, System.nanoTime() + SETTLE_NANOS)
                        .settled(done.epoch())
                        .thenApply(_ -> outcome)
                : CompletableFuture.completedFuture(outcome);
    }

    private Membership of(RequestContext request) {
        return membership.observedBy(request.outcome()::reconfigured);
    }

    private <T> CompletableFuture<T> once(RequestContext request, String what, Supplier<CompletableFuture<T>> change) {
        return access.administerCluster(request, what).thenCompose(_ -> change.get());
    }

    private <T> CompletableFuture<T> retried(
            RequestContext request, String what, Function<MemberChanges, CompletableFuture<T>> change) {
        long end = System.nanoTime() + Math.min(RETRY_NANOS, request.remainingNanos() - MARGIN_NANOS);
        return once(request, what, () -> change.apply(new MemberChanges(of(request), end)));
    }
}
