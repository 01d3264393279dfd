package dev.paxoskv.node.api.etcd;

import dev.paxoskv.etcd.AlarmRequest;
import dev.paxoskv.etcd.AlarmResponse;
import dev.paxoskv.etcd.DefragmentRequest;
import dev.paxoskv.etcd.DefragmentResponse;
import dev.paxoskv.etcd.DowngradeInfo;
import dev.paxoskv.etcd.DowngradeRequest;
import dev.paxoskv.etcd.DowngradeResponse;
import dev.paxoskv.etcd.HashKVRequest;
import dev.paxoskv.etcd.HashKVResponse;
import dev.paxoskv.etcd.HashRequest;
import dev.paxoskv.etcd.HashResponse;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.MoveLeaderRequest;
import dev.paxoskv.etcd.MoveLeaderResponse;
import dev.paxoskv.etcd.SnapshotRequest;
import dev.paxoskv.etcd.SnapshotResponse;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.etcd.StatusResponse;
import dev.paxoskv.node.api.admin.EtcdProbe;
import dev.paxoskv.node.api.admin.Membership;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.replica.NodeStatus;
import dev.paxoskv.node.replica.request.RequestException;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.regex.Pattern;

/**
 * etcd's service {@code Maintenance}. {@code Status} works without a quorum. {@code MoveLeader} works on every node.
 * {@code Alarm} lists the members without space. {@code Defragment} succeeds without doing anything, because the storage
 * compacts its file automatically.
 */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {

    private static final Pattern VERSION = Pattern.compile("[0-9]+\\.[0-9]+(\\.[0-9]+)?");

    private final ClientStore service;
    private final Membership membership;
    private final WholeStore wholeStore;
    private final Headers headers;
    private final Recorder statuses;
    private final Recorder transfers;
    private final Recorder alarms;
    private final Recorder defragmentations;
    private final Recorder downgrades;

    MaintenanceService(ClientStore service, Membership membership, WholeStore wholeStore, RequestMetrics metrics) {
        this.service = service;
        this.membership = membership;
        this.wholeStore = wholeStore;
        headers = new Headers(service);
        statuses = metrics.recorder("etcd", "status");
        transfers = metrics.recorder("etcd", "move_leader");
        alarms = metrics.recorder("etcd", "alarm");
        defragmentations = metrics.recorder("etcd", "defragment");
        downgrades = metrics.recorder("etcd", "downgrade");
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
        Call<StatusResponse> call = new Call<>(observer, statuses);
        call.attempt(() -> {
            service.rights().requireLogin();
            call.answer(response(service.status()));
        });
    }

    /** Transfers the leadership. Like etcd, rejects an empty target. */
    @Override
    public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> observer) {
        Call<MoveLeaderResponse> call = new Call<>(observer, transfers);
        MemberId target = new MemberId(request.getTargetID());
        call.attempt(() -> call.when(service.administerCluster("transfer the leadership to " + target), _ -> {
            if (target.equals(MemberId.NONE)) {
                throw new MemberChanges.Rejection(Reason.BAD_TARGET);
            }
            call.when(membership.transfer(target), outcome -> moved(call, outcome));
        }));
    }

    private static void moved(Call<MoveLeaderResponse> call, ChangeOutcome outcome) {
        switch (outcome) {
            case ChangeOutcome.Done _ -> call.answer(MoveLeaderResponse.getDefaultInstance());
            case ChangeOutcome.Unknown _ ->
                call.fail(new RequestException(RequestException.Kind.UNKNOWN, "the leadership transfer timed out"));
            case ChangeOutcome.Rejected rejected ->
                call.fail(new MemberChanges.Rejection(
                        rejected.reason() == Reason.NO_SUCH_MEMBER ? Reason.BAD_TARGET : rejected.reason()));
        }
    }

    /**
     * Lists the members without space. Alarms are measurements: clients cannot raise or disarm them, and an alarm ends when
     * there is space.
     */
    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> observer) {
        Call<AlarmResponse> call = new Call<>(observer, alarms);
        call.attempt(() -> {
            if (request.getAction() == AlarmRequest.AlarmAction.GET) {
                service.rights().requireLogin();
            } else {
                service.rights().requireAdministrator();
            }
            if (request.getAction() == AlarmRequest.AlarmAction.ACTIVATE) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("etcdserver: clients cannot activate alarms")
                        .asRuntimeException();
            }
            NodeStatus status = service.status();
            AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(headers.at(status.revision()));
            if (request.getAction() == AlarmRequest.AlarmAction.GET) {
                response.addAllAlarms(Alarms.listed(status.space(), request));
            }
            call.answer(response.build());
        });
    }

    /** Returns immediately: the storage compacts its file all the time. */
    @Override
    public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> observer) {
        Call<DefragmentResponse> call = new Call<>(observer, defragmentations);
        call.attempt(() -> {
            service.rights().requireAdministrator();
            call.answer(DefragmentResponse.getDefaultInstance());
        });
    }

    /** A cluster of these nodes cannot be downgraded to an older etcd, so every request is rejected. */
    @Override
    public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> observer) {
        Call<DowngradeResponse> call = new Call<>(observer, downgrades);
        call.attempt(() -> {
            service.rights().requireAdministrator();
            if (request.getAction() != DowngradeRequest.DowngradeAction.CANCEL) {
                boolean known = VERSION.matcher(request.getVersion()).matches();
                throw Status.INVALID_ARGUMENT
                        .withDescription("etcdserver: "
                                + (known
                                        ? "invalid downgrade target version"
                                        : "wrong downgrade target version format"))
                        .asRuntimeException();
            }
            call.answer(DowngradeResponse.newBuilder()
                    .setHeader(headers.at(service.status().revision()))
                    .setVersion("3.7")
                    .build());
        });
    }

    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> observer) {
        wholeStore.snapshot(observer);
    }

    @Override
    public void hash(HashRequest request, StreamObserver<HashResponse> observer) {
        wholeStore.hash(observer);
    }

    @Override
    public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> observer) {
        wholeStore.hashAt(request.getRevision(), observer);
    }

    private static StatusResponse response(NodeStatus status) {
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setHeader(Headers.of(status, status.revision()))
                .setVersion(EtcdProbe.API_VERSION)
                .setDbSize(status.storedBytes())
                .setLeader(status.leader().member().value())
                .setRaftIndex(status.commitIndex())
                .setRaftTerm(status.promised().round())
                .setRaftAppliedIndex(status.appliedIndex())
                .setDbSizeInUse(usedBytes(status))
                .setIsLearner(EtcdProbe.isLearner(status))
                .setStorageVersion(EtcdProbe.API_VERSION)
                .setDbSizeQuota(status.space().quotaBytes())
                .setDowngradeInfo(DowngradeInfo.getDefaultInstance());
        if (!status.isReady()) {
            response.addErrors(status.detail().isEmpty() ? "etcdserver: no leader" : status.detail());
        }
        return response.addAllErrors(Alarms.texts(status.space())).build();
    }

    /** The size of the data, or of the directory until the data was measured. */
    private static long usedBytes(NodeStatus status) {
        return status.space().usedBytes() > 0 ? status.space().usedBytes() : status.storedBytes();
    }
}
