package dev.paxoskv.node.api.etcd;

import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.MemberAddRequest;
import dev.paxoskv.etcd.MemberAddResponse;
import dev.paxoskv.etcd.MemberListRequest;
import dev.paxoskv.etcd.MemberListResponse;
import dev.paxoskv.etcd.MemberPromoteRequest;
import dev.paxoskv.etcd.MemberPromoteResponse;
import dev.paxoskv.etcd.MemberRemoveRequest;
import dev.paxoskv.etcd.MemberRemoveResponse;
import dev.paxoskv.etcd.MemberUpdateRequest;
import dev.paxoskv.etcd.MemberUpdateResponse;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.node.api.admin.Candidate;
import dev.paxoskv.node.api.admin.Membership;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.etcd.MemberChanges.Wanted;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.replica.ClusterView;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * etcd's service {@code Cluster}. Its requests have no epoch, so each applies to the configuration in force.
 *
 * <p>A new member must already run, because its id is read from the node. A member that is not added as a learner still
 * starts as a learner. It is promoted as soon as it has caught up, within the deadline of the call.
 */
final class ClusterService extends ClusterGrpc.ClusterImplBase {

    /** The time to retry a change if the client has set no deadline. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The response is sent this long before the client's deadline. */
    private static final long MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ClientStore clients;
    private final Membership membership;
    private final MemberChanges changes;
    private final Recorder lists;
    private final Recorder additions;
    private final Recorder removals;
    private final Recorder updates;
    private final Recorder promotions;

    /** The scheme for the URLs of members, whose addresses have none. */
    private final String scheme;

    ClusterService(ClientStore clients, Membership membership, RequestMetrics metrics, String scheme) {
        this.clients = clients;
        this.membership = membership;
        this.scheme = scheme;
        changes = new MemberChanges(membership::confirmed);
        lists = metrics.recorder("etcd", "member_list");
        additions = metrics.recorder("etcd", "member_add");
        removals = metrics.recorder("etcd", "member_remove");
        updates = metrics.recorder("etcd", "member_update");
        promotions = metrics.recorder("etcd", "member_promote");
    }

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> observer) {
        Call<MemberListResponse> call = new Call<>(observer, lists);
        call.attempt(() -> {
            clients.rights().requireLogin();
            CompletableFuture<ClusterView> view = request.getLinearizable()
                    ? membership.confirmed()
                    : CompletableFuture.completedFuture(membership.view());
            call.when(
                    view,
                    found -> call.answer(MemberListResponse.newBuilder()
                            .setHeader(header(found))
                            .addAllMembers(members(found))
                            .build()));
        });
    }

    @Override
    public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> observer) {
        Call<MemberAddResponse> call = new Call<>(observer, additions);
        long end = endNanos();
        call.attempt(() -> call.when(clients.administerCluster("add member " + request.getPeerURLsList()), _ -> {
            String address = MemberUrls.address(request.getPeerURLsList());
            Candidate candidate = new Candidate(MemberId.NONE, "", address, "", "");
            Predicate<ClusterView> added = view -> at(view, address).isPresent();
            CompletableFuture<ClusterView> learner =
                    changes.make(new Wanted(view -> add(view, candidate, added), added), end);
            CompletableFuture<ClusterView> done = request.getIsLearner()
                    ? learner
                    : learner.thenCompose(
                            view -> promote(at(view, address).orElseThrow().id(), true, end));
            call.when(
                    done,
                    view -> call.answer(MemberAddResponse.newBuilder()
                            .setHeader(header(view))
                            .setMember(member(at(view, address).orElseThrow()))
                            .addAllMembers(members(view))
                            .build()));
        }));
    }

    private CompletableFuture<ChangeOutcome> add(ClusterView view, Candidate candidate, Predicate<ClusterView> taken) {
        if (taken.test(view)) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("etcdserver: Peer URLs already exists")
                    .asRuntimeException();
        }
        return membership.add(view.epoch(), candidate).thenApply(Membership.Added::outcome);
    }

    private CompletableFuture<ClusterView> promote(MemberId member, boolean patiently, long endNanos) {
        return changes.make(
                new Wanted(
                        view -> membership.promote(view.epoch(), member),
                        view -> view.configuration()
                                .filter(each -> each.isVoter(member))
                                .isPresent(),
                        reason -> patiently && reason == Reason.NOT_CAUGHT_UP),
                endNanos);
    }

    @Override
    public void memberPromote(MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> observer) {
        Call<MemberPromoteResponse> call = new Call<>(observer, promotions);
        long end = endNanos();
        MemberId member = new MemberId(request.getID());
        call.attempt(() -> call.when(
                clients.administerCluster("promote member " + member),
                _ -> call.when(
                        promote(member, false, end),
                        view -> call.answer(MemberPromoteResponse.newBuilder()
                                .setHeader(header(view))
                                .addAllMembers(members(view))
                                .build()))));
    }

    @Override
    public void memberRemove(MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> observer) {
        Call<MemberRemoveResponse> call = new Call<>(observer, removals);
        MemberId member = new MemberId(request.getID());
        Wanted removal = new Wanted(
                view -> membership.remove(view.epoch(), member),
                view -> of(view, member).isEmpty());
        long end = endNanos();
        call.attempt(() -> call.when(
                clients.administerCluster("remove member " + member),
                _ -> call.when(
                        changes.make(removal, end),
                        view -> call.answer(MemberRemoveResponse.newBuilder()
                                .setHeader(header(view))
                                .addAllMembers(members(view))
                                .build()))));
    }

    @Override
    public void memberUpdate(MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> observer) {
        Call<MemberUpdateResponse> call = new Call<>(observer, updates);
        long end = endNanos();
        MemberId member = new MemberId(request.getID());
        call.attempt(() -> call.when(clients.administerCluster("update member " + member), _ -> {
            if (of(membership.view(), member).isEmpty()) {
                throw new MemberChanges.Rejection(Reason.NO_SUCH_MEMBER); // regardless of its URLs
            }
            String address = MemberUrls.address(request.getPeerURLsList());
            Candidate changed = new Candidate(member, "", address, "", "");
            Wanted update = new Wanted(
                    view -> membership.update(view.epoch(), changed),
                    view -> at(view, address)
                            .filter(each -> each.id().equals(member))
                            .isPresent());
            call.when(
                    changes.make(update, end),
                    view -> call.answer(MemberUpdateResponse.newBuilder()
                            .setHeader(header(view))
                            .addAllMembers(members(view))
                            .build()));
        }));
    }

    private static long endNanos() {
        Deadline deadline = Context.current().getDeadline();
        long left = deadline == null
                ? PATIENCE_NANOS
                : Math.min(PATIENCE_NANOS, deadline.timeRemaining(TimeUnit.NANOSECONDS) - MARGIN_NANOS);
        return System.nanoTime() + left;
    }

    /** etcd responds to member requests with revision 0. */
    private static ResponseHeader header(ClusterView view) {
        return Headers.of(view.node(), 0);
    }

    private static Optional<Member> of(ClusterView view, MemberId id) {
        return view.configuration().flatMap(configuration -> configuration.member(id));
    }

    private static Optional<Member> at(ClusterView view, String peerAddress) {
        return view.configuration().stream()
                .flatMap(configuration -> configuration.members().stream())
                .filter(member -> member.peerAddress().equals(peerAddress))
                .findFirst();
    }

    private List<dev.paxoskv.etcd.Member> members(ClusterView view) {
        return view.configuration().map(Configuration::members).orElse(List.of()).stream()
                .map(this::member)
                .toList();
    }

    private dev.paxoskv.etcd.Member member(Member member) {
        return dev.paxoskv.etcd.Member.newBuilder()
                .setID(member.id().value())
                .setName(member.name())
                .addPeerURLs(MemberUrls.of(scheme, member.peerAddress()))
                .addClientURLs(MemberUrls.of(scheme, member.grpcAddress()))
                .setIsLearner(member.role() == Member.Role.LEARNER)
                .build();
    }
}
