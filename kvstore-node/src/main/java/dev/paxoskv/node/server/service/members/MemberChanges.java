package dev.paxoskv.node.server.service.members;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.request.RequestException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Changes the members for clients that do not know epochs. Each change is made for the configuration in force, and retried
 * if that has changed or is not settled. After an unknown outcome, the configuration shows whether the change was made. A
 * future completes with a configuration that has the change, or fails with a {@link Rejection}.
 */
public final class MemberChanges {
    private static final Executor LATER = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    private static final long LEAST_PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Membership membership;
    private final long endNanos;

    public MemberChanges(Membership membership, long endNanos) {
        this.membership = membership;
        this.endNanos = endNanos;
    }

    /**
     * A change, and how to check for it.
     *
     * @param attempt makes the change for a given configuration
     * @param done whether a configuration contains the change
     * @param awaitsCatchUp whether to retry while a learner lags
     */
    private record Wanted(
            Function<ClusterView, CompletableFuture<ChangeOutcome>> attempt,
            Predicate<ClusterView> done,
            boolean awaitsCatchUp) {}

    /**
     * Adds the node that runs at this address, or else reserves a member for the node that will. A voter starts as a learner
     * too, and is promoted when it has caught up.
     *
     * @param taken creates the error for an address that a member has
     */
    public CompletableFuture<ClusterView> add(String address, boolean asLearner, Supplier<RuntimeException> taken) {
        Consumer<ClusterView> requireFree = view -> {
            if (at(view, address).isPresent()) {
                throw taken.get();
            }
        };
        return membership.confirmed().thenCompose(view -> {
            requireFree.accept(view);
            Configuration known = view.configuration().orElseThrow();
            if (known.voters().size() > 1) {
                requireSteadyQuorum(known.voters(), known.voters().size() + 1);
            }
            // a host that is down may not answer at all, and the changes need time too
            long patience = Math.max(LEAST_PATIENCE_NANOS, (endNanos - System.nanoTime()) / 3);
            return membership
                    .runningAt(address, patience)
                    .thenCompose(found -> found.filter(node -> !known.isRemoved(node.member()))
                            .map(node -> addRunning(node, asLearner, requireFree))
                            .orElseGet(() -> reserve(new Change.Reserve(newId(), address, !asLearner), requireFree)));
        });
    }

    private CompletableFuture<ClusterView> addRunning(
            MemberDetails node, boolean asLearner, Consumer<ClusterView> requireFree) {
        CompletableFuture<ClusterView> learner = make(new Wanted(
                view -> {
                    requireFree.accept(view);
                    return membership.add(view.epoch(), node).thenApply(Membership.Added::outcome);
                },
                view -> at(view, node.peerAddress()).isPresent(),
                false));
        return asLearner ? learner : learner.thenCompose(_ -> promote(node.member(), true));
    }

    private CompletableFuture<ClusterView> reserve(Change.Reserve reservation, Consumer<ClusterView> requireFree) {
        return make(new Wanted(
                view -> {
                    requireFree.accept(view);
                    return membership.reserve(view.epoch(), reservation);
                },
                view -> has(view, reservation.id()),
                false));
    }

    private static MemberId newId() {
        return new MemberId(new SecureRandom().nextLong() | 1);
    }

    /** etcd's strict check: the steady ones of these voters must be a quorum of a cluster of this size. */
    private void requireSteadyQuorum(List<MemberId> voters, int size) {
        if (membership.steady(voters) <= size / 2) {
            throw new Rejection(Reason.UNSAFE);
        }
    }

    /** Promotes a learner that has caught up. */
    public CompletableFuture<ClusterView> promote(MemberId member) {
        return promote(member, false);
    }

    private CompletableFuture<ClusterView> promote(MemberId member, boolean awaitsCatchUp) {
        return make(new Wanted(
                        view -> membership.promote(view.epoch(), member),
                        view -> view.configuration()
                                .filter(each -> each.isVoter(member))
                                .isPresent(),
                        awaitsCatchUp))
                .thenCompose(this::settled);
    }

    /** Asks for the newest feature level, unless the cluster has reached it. */
    public CompletableFuture<ClusterView> reachNewestLevel() {
        int level = FeatureLevel.newest().number();
        return attempt(
                new Wanted(
                        view -> membership.raiseFeatures(view.epoch(), level),
                        view -> view.featureLevel() >= level,
                        false),
                true);
    }

    /** Removes a member. */
    public CompletableFuture<ClusterView> remove(MemberId member) {
        List<MemberId> voters = new ArrayList<>(
                membership.view().configuration().map(Configuration::voters).orElse(List.of()));
        if (voters.remove(member) && !voters.isEmpty()) {
            requireSteadyQuorum(voters, voters.size());
        }
        return make(new Wanted(view -> membership.remove(view.epoch(), member), view -> !has(view, member), false))
                .thenCompose(this::settled);
    }

    private CompletableFuture<ClusterView> settled(ClusterView changed) {
        return settled(changed.epoch()).thenApply(_ -> changed);
    }

    /**
     * Waits, while there is time, until the change to this epoch is complete. kubeadm deletes a member as soon as its removal
     * is answered, and the other one of two voters could not complete the change alone.
     */
    public CompletableFuture<Void> settled(long epoch) {
        ClusterView now = membership.view();
        boolean isSettled = (now.epoch() == epoch && now.configCommitted())
                || now.epoch() > epoch
                || now.node().state() == NodeStatus.State.REMOVED;
        return isSettled || isOver()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(() -> {}, LATER).thenCompose(_ -> settled(epoch));
    }

    private boolean isOver() {
        return System.nanoTime() - endNanos > 0;
    }

    /**
     * Changes the address of a member for its peers.
     *
     * @param newAddress is not asked for an unknown member, so that this error comes before one of the address
     */
    public CompletableFuture<ClusterView> update(MemberId member, Supplier<String> newAddress) {
        return membership.confirmed().thenCompose(view -> {
            if (!has(view, member)) {
                throw new Rejection(Reason.NO_SUCH_MEMBER);
            }
            return move(member, newAddress.get());
        });
    }

    private CompletableFuture<ClusterView> move(MemberId member, String address) {
        MemberDetails changed = new MemberDetails(member, "", address, "", "");
        return make(new Wanted(
                view -> membership.update(view.epoch(), changed, false),
                view -> at(view, address)
                        .filter(each -> each.id().equals(member))
                        .isPresent(),
                false));
    }

    private static boolean has(ClusterView view, MemberId id) {
        return view.configuration().flatMap(each -> each.member(id)).isPresent();
    }

    /** The member with this address for peers. */
    public static Optional<Member> at(ClusterView view, String peerAddress) {
        return view.configuration().stream()
                .flatMap(configuration -> configuration.members().stream())
                .filter(member -> Hosts.sameAddress(member.peerAddress(), peerAddress))
                .findFirst();
    }

    /** Retries until the change is made or rejected permanently, or the time is over. */
    private CompletableFuture<ClusterView> make(Wanted wanted) {
        return attempt(wanted, false);
    }

    private CompletableFuture<ClusterView> attempt(Wanted wanted, boolean mayBeDone) {
        return membership
                .confirmed()
                .thenCompose(view -> mayBeDone && wanted.done().test(view)
                        ? CompletableFuture.completedFuture(view)
                        : wanted.attempt().apply(view).thenCompose(outcome -> next(wanted, mayBeDone, outcome)));
    }

    private CompletableFuture<ClusterView> next(Wanted wanted, boolean mayBeDone, ChangeOutcome outcome) {
        boolean isOver = isOver();
        return switch (outcome) {
            case ChangeOutcome.Done done -> {
                ClusterView known = membership.view(); // a member that has removed itself may get no confirmation
                yield known.epoch() >= done.epoch() ? CompletableFuture.completedFuture(known) : membership.confirmed();
            }
            case ChangeOutcome.Unknown _ ->
                isOver
                        ? CompletableFuture.failedFuture(
                                new RequestException(RequestException.Kind.UNKNOWN, "the change timed out"))
                        : again(wanted, true);
            case ChangeOutcome.Rejected rejected ->
                isPassing(wanted, rejected.reason()) && !isOver
                        ? again(wanted, mayBeDone)
                        : rejectedUnlessDone(wanted, mayBeDone, new Rejection(rejected.reason()));
        };
    }

    /** The change may have been rejected because an earlier attempt succeeded. */
    private CompletableFuture<ClusterView> rejectedUnlessDone(Wanted wanted, boolean mayBeDone, Rejection rejection) {
        if (!mayBeDone) {
            return CompletableFuture.failedFuture(rejection);
        }
        return membership.confirmed().thenApply(view -> {
            if (!wanted.done().test(view)) {
                throw rejection;
            }
            return view;
        });
    }

    private CompletableFuture<ClusterView> again(Wanted wanted, boolean mayBeDone) {
        return CompletableFuture.runAsync(() -> {}, LATER).thenCompose(_ -> attempt(wanted, mayBeDone));
    }

    private static boolean isPassing(Wanted wanted, Reason reason) {
        return switch (reason) {
            // a new cluster raises its feature level automatically
            case EPOCH_MOVED, BUSY, NOT_LEADER, FEATURE_LEVEL -> true;
            case NOT_CAUGHT_UP -> wanted.awaitsCatchUp();
            default -> false;
        };
    }

    /** A change that was rejected permanently. Has no stack trace: it is a response, not a bug. */
    public static final class Rejection extends RuntimeException {
        private final Reason reason;

        /** The rejection for a reason. */
        public Rejection(Reason reason) {
            super(reason.name(), null, false, false);
            this.reason = reason;
        }

        /** Why. */
        public Reason reason() {
            return reason;
        }
    }
}
