package dev.paxoskv.node.server.api.etcd;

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
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.service.Members;
import dev.paxoskv.node.server.service.RequestContext;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * etcd's service {@code Cluster}. Its requests have no epoch, so each applies to the configuration in force.
 *
 * <p>A member that is added as a voter still starts as a learner. If its node runs, it is promoted within the deadline of the
 * call. Otherwise it asks for that itself, so it is not listed as a learner, which a client would have to promote.
 */
final class ClusterService extends ClusterGrpc.ClusterImplBase {
    private final Members members;
    private final Calls.Kind lists;
    private final Calls.Kind additions;
    private final Calls.Kind removals;
    private final Calls.Kind updates;
    private final Calls.Kind promotions;

    /** The schemes for the URLs of members, whose addresses have none. */
    private final String clientScheme;

    private final String peerScheme;

    ClusterService(Calls calls, String clientScheme, String peerScheme) {
        this.clientScheme = clientScheme;
        this.peerScheme = peerScheme;
        members = calls.services().members();
        lists = calls.of("member_list");
        additions = calls.of("member_add");
        removals = calls.of("member_remove");
        updates = calls.of("member_update");
        promotions = calls.of("member_promote");
    }

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> observer) {
        lists.begin(observer)
                .answer(
                        context -> members.discover(context, request.getLinearizable()),
                        view -> MemberListResponse.newBuilder()
                                .setHeader(header(view))
                                .addAllMembers(members(view))
                                .build());
    }

    @Override
    public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> observer) {
        List<String> urls = request.getPeerURLsList();
        var peer = new Members.Given<>(urls.toString(), () -> MemberUrls.address(urls));
        change(
                additions.begin(observer),
                context -> members.add(context, peer, request.getIsLearner(), ClusterService::addressTaken)
                        .thenApply(added -> MemberAddResponse.newBuilder()
                                .setHeader(header(added.view()))
                                .setMember(member(added.member()))
                                .addAllMembers(members(added.view()))
                                .build()));
    }

    private static RuntimeException addressTaken() {
        return Status.FAILED_PRECONDITION
                .withDescription("etcdserver: Peer URLs already exists")
                .asRuntimeException();
    }

    @Override
    public void memberPromote(MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> observer) {
        MemberId member = new MemberId(request.getID());
        change(
                promotions.begin(observer),
                context -> members.promote(context, member)
                        .thenApply(view -> MemberPromoteResponse.newBuilder()
                                .setHeader(header(view))
                                .addAllMembers(members(view))
                                .build()));
    }

    @Override
    public void memberRemove(MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> observer) {
        MemberId member = new MemberId(request.getID());
        change(
                removals.begin(observer),
                context -> members.remove(context, member)
                        .thenApply(view -> MemberRemoveResponse.newBuilder()
                                .setHeader(header(view))
                                .addAllMembers(members(view))
                                .build()));
    }

    @Override
    public void memberUpdate(MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> observer) {
        MemberId member = new MemberId(request.getID());
        change(
                updates.begin(observer),
                context -> members.update(context, member, () -> MemberUrls.address(request.getPeerURLsList()))
                        .thenApply(view -> MemberUpdateResponse.newBuilder()
                                .setHeader(header(view))
                                .addAllMembers(members(view))
                                .build()));
    }

    private static <T> void change(Call<T> call, Function<RequestContext, CompletableFuture<T>> change) {
        call.answer(context -> {
            Deadline deadline = Context.current().getDeadline();
            if (deadline != null) {
                context.expiresAfter(Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS)));
            }
            return change.apply(context);
        });
    }

    /** etcd responds to member requests with revision 0. */
    private static ResponseHeader header(ClusterView view) {
        return Headers.of(view.node(), 0);
    }

    private List<dev.paxoskv.etcd.Member> members(ClusterView view) {
        return view.configuration().map(Configuration::members).orElse(List.of()).stream()
                .map(this::member)
                .toList();
    }

    private dev.paxoskv.etcd.Member member(Member member) {
        return dev.paxoskv.etcd.Member.newBuilder()
                .setID(member.id().value())
                .setName(member.isStarted() ? member.name() : "")
                .addPeerURLs(MemberUrls.of(peerScheme, member.peerAddress()))
                .addAllClientURLs(MemberUrls.forClients(clientScheme, member))
                .setIsLearner(member.role() == Member.Role.LEARNER && !member.awaitsPromotion())
                .build();
    }
}
