package dev.paxoskv.node.server.api.etcd;

import static dev.paxoskv.node.server.api.etcd.EtcdErrors.invalid;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.etcd.AlarmMember;
import dev.paxoskv.etcd.AlarmRequest;
import dev.paxoskv.etcd.AlarmResponse;
import dev.paxoskv.etcd.AlarmType;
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
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.etcd.SnapshotRequest;
import dev.paxoskv.etcd.SnapshotResponse;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.etcd.StatusResponse;
import dev.paxoskv.node.data.snapshot.Rope;
import dev.paxoskv.node.data.snapshot.SnapshotFormat;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.api.probes.EtcdProbe;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.service.Fencing;
import dev.paxoskv.node.server.service.Maintenance;
import dev.paxoskv.node.server.service.Members;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.members.MemberChanges;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * etcd's service {@code Maintenance}. {@code Status} works without a quorum. {@code MoveLeader} works on every node.
 * {@code Alarm} lists alarms, and sets the fence. {@code Defragment} succeeds without doing anything, because the storage
 * compacts its file automatically.
 */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {

    private static final Pattern VERSION = Pattern.compile("[0-9]+\\.[0-9]+(\\.[0-9]+)?");

    /** Kubernetes kills the command of a probe after a second by default. */
    private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** What etcd reports as the compacted revision of a hash before the first compaction. */
    private static final long NEVER_COMPACTED = -1;

    private final Maintenance maintenance;
    private final Members members;
    private final Fencing fencing;
    private final Headers headers;
    private final Calls.Kind statuses;
    private final Calls.Kind transfers;
    private final Calls.Kind alarms;
    private final Calls.Kind defragmentations;
    private final Calls.Kind downgrades;
    private final Calls.Kind snapshots;
    private final Calls.Kind hashes;
    private volatile boolean withholdsStatus;

    /**
     * Creates the service.
     *
     * @param withholdsEarlyStatus whether {@code Status} fails until the node has caught up after its start. etcd does not
     *     answer before that, so its clients expect that a member's revision never decreases
     */
    MaintenanceService(Calls calls, boolean withholdsEarlyStatus) {
        withholdsStatus = withholdsEarlyStatus;
        maintenance = calls.services().maintenance();
        members = calls.services().members();
        fencing = calls.services().fencing();
        headers = calls.headers();
        statuses = calls.of("status");
        transfers = calls.of("move_leader");
        alarms = calls.of("alarm");
        defragmentations = calls.of("defragment");
        downgrades = calls.of("downgrade");
        snapshots = calls.of("snapshot");
        hashes = calls.of("hash");
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
        statuses.begin(observer).answer(context -> {
            NodeStatus status = unlessEarly(maintenance.status(context));
            long quota = status.space().quotaBytes();
            // members have the same data, so a status need not wait for the others while there is room
            return quota > 0 && status.space().usedBytes() >= quota
                    ? membersWithoutSpace(context).thenApply(full -> response(status, full))
                    : CompletableFuture.completedFuture(response(status, List.of()));
        });
    }

    /** A node opens its session through the log, so it has then applied all that was committed before its start. */
    private NodeStatus unlessEarly(NodeStatus status) {
        if (withholdsStatus && !status.sessionOpen()) {
            String reason = status.detail().isEmpty()
                    ? "the node has not caught up with a leader since its start"
                    : status.detail();
            throw Status.UNAVAILABLE.withDescription(reason).asRuntimeException();
        }
        withholdsStatus = false;
        return status;
    }

    /** Transfers the leadership. Like etcd, rejects an empty target. */
    @Override
    public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> observer) {
        MemberId target = new MemberId(request.getTargetID());
        transfers.begin(observer).answer(context -> members.transferTo(context, target), MaintenanceService::moved);
    }

    private static MoveLeaderResponse moved(ChangeOutcome outcome) {
        return switch (outcome) {
            case ChangeOutcome.Done _ -> MoveLeaderResponse.getDefaultInstance();
            case ChangeOutcome.Unknown _ ->
                throw new RequestException(RequestException.Kind.UNKNOWN, "the leadership transfer timed out");
            case ChangeOutcome.Rejected rejected ->
                throw new MemberChanges.Rejection(
                        rejected.reason() == Reason.NO_SUCH_MEMBER ? Reason.BAD_TARGET : rejected.reason());
        };
    }

    /**
     * Lists the {@link Alarms}. Clients can activate only the fence, and disarm only that and the alarms of the data quota.
     * The others are measurements, which end with their cause.
     */
    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> observer) {
        boolean lists = request.getAction() == AlarmRequest.AlarmAction.GET;
        alarms.begin(observer).answer(context -> {
            CompletableFuture<List<AlarmMember>> found = lists ? list(context, request) : change(context, request);
            return found.thenApply(all -> AlarmResponse.newBuilder()
                    .setHeader(headers.at(maintenance.status(context).revision()))
                    .addAllAlarms(all)
                    .build());
        });
    }

    /** A read brings a fence that another member has just set or removed. Without a quorum, the list is what this node knows. */
    private CompletableFuture<List<AlarmMember>> list(RequestContext context, AlarmRequest request) {
        CompletableFuture<Boolean> read = maintenance.status(context).isReady()
                ? maintenance
                        .probe(Consistency.LINEARIZABLE)
                        .completeOnTimeout(false, patience().toNanos(), TimeUnit.NANOSECONDS)
                : CompletableFuture.completedFuture(false);
        return membersWithoutSpace(context)
                .thenCombine(read, (full, _) -> Alarms.listed(maintenance.status(context), full, request));
    }

    private CompletableFuture<List<MemberId>> membersWithoutSpace(RequestContext context) {
        return maintenance.membersWithoutSpace(context, patience());
    }

    /** Ends within the deadline, because a frozen member must not fail {@code etcdctl endpoint health} at this one. */
    private static Duration patience() {
        Deadline deadline = Context.current().getDeadline();
        long left = deadline == null ? Long.MAX_VALUE : deadline.timeRemaining(TimeUnit.NANOSECONDS);
        return Duration.ofNanos(Math.min(left, PROBE_NANOS) / 2);
    }

    private CompletableFuture<List<AlarmMember>> change(RequestContext context, AlarmRequest request) {
        var _ = maintenance.statusForAdministrator(context);
        CompletableFuture<Boolean> done = switch (request.getAction()) {
            case ACTIVATE -> activate(context, request);
            case DEACTIVATE -> disarm(context, request);
            case GET, UNRECOGNIZED -> CompletableFuture.completedFuture(false);
        };
        MemberId member = new MemberId(request.getMemberID());
        return done.thenApply(changed -> changed ? List.of(Alarms.alarm(member, request.getAlarm())) : List.of());
    }

    private CompletableFuture<Boolean> activate(RequestContext context, AlarmRequest request) {
        if (request.getAlarm() != AlarmType.CORRUPT) {
            throw invalid("clients cannot activate alarms other than CORRUPT");
        }
        return fencing.set(context, request.getMemberID()).thenApply(_ -> true);
    }

    private CompletableFuture<Boolean> disarm(RequestContext context, AlarmRequest request) {
        return switch (request.getAlarm()) {
            case NOSPACE -> maintenance.disarm(context, new MemberId(request.getMemberID()));
            case CORRUPT -> fencing.remove(context, request.getMemberID());
            case NONE, UNRECOGNIZED -> CompletableFuture.completedFuture(false);
        };
    }

    /** Returns immediately: the storage compacts its file all the time. */
    @Override
    public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> observer) {
        defragmentations.begin(observer).answerNow(context -> {
            var _ = maintenance.statusForAdministrator(context);
            return DefragmentResponse.getDefaultInstance();
        });
    }

    /** A cluster of these nodes cannot be downgraded to an older etcd, so every request is rejected. */
    @Override
    public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> observer) {
        downgrades.begin(observer).answerNow(context -> {
            NodeStatus status = maintenance.statusForAdministrator(context);
            if (request.getAction() != DowngradeRequest.DowngradeAction.CANCEL) {
                boolean known = VERSION.matcher(request.getVersion()).matches();
                throw invalid(known ? "invalid downgrade target version" : "wrong downgrade target version format");
            }
            return DowngradeResponse.newBuilder()
                    .setHeader(headers.at(status.revision()))
                    .setVersion("3.7")
                    .build();
        });
    }

    /** The snapshot has PaxosKV's own format. Its length and its SHA-256 are as etcd's clients expect. */
    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> observer) {
        snapshots.begin(observer).stream(context ->
                maintenance.snapshot(context, SnapshotFormat.BY_REVISION).thenApply(this::messages));
    }

    private StreamedAnswer.Source<Maintenance.SnapshotPart, SnapshotResponse> messages(Maintenance.Snapshot snapshot) {
        ResponseHeader header = headers.at(snapshot.revision());
        return new StreamedAnswer.Source<>(
                snapshot.bytes(),
                part -> SnapshotResponse.newBuilder()
                        .setHeader(header)
                        .setRemainingBytes(part.remainingBytes())
                        .setBlob(blob(part.bytes()))
                        .setVersion(EtcdProbe.API_VERSION)
                        .build());
    }

    /** Despite its name, {@code copyFrom} only links byte strings. */
    private static ByteString blob(Rope part) {
        return ByteString.copyFrom(
                part.slices().stream().map(UnsafeByteOperations::unsafeWrap).toList());
    }

    /** Returns the hash of this node's state, without contacting other nodes. */
    @Override
    public void hash(HashRequest request, StreamObserver<HashResponse> observer) {
        hashes.begin(observer)
                .answer(
                        context -> maintenance.hash(context, Consistency.STALE, 0),
                        hash -> HashResponse.newBuilder()
                                .setHeader(headers.at(hash.storeRevision()))
                                .setHash(Long.hashCode(hash.value()))
                                .build());
    }

    @Override
    public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> observer) {
        hashes.begin(observer)
                .answer(
                        context -> maintenance.hash(context, Consistency.STALE, request.getRevision()),
                        hash -> HashKVResponse.newBuilder()
                                .setHeader(headers.at(hash.storeRevision()))
                                .setHash(Long.hashCode(hash.value()))
                                .setCompactRevision(
                                        hash.compactRevision() > 0 ? hash.compactRevision() : NEVER_COMPACTED)
                                .setHashRevision(hash.revision())
                                .build());
    }

    private static StatusResponse response(NodeStatus status, List<MemberId> full) {
        // It is both sizes: tools compare the first with the quota, and expect Defragment to free the difference.
        long usedBytes = Maintenance.usedBytes(status);
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setHeader(Headers.of(status, status.revision()))
                .setVersion(EtcdProbe.API_VERSION)
                .setDbSize(usedBytes)
                .setLeader(status.leader().member().value())
                .setRaftIndex(status.commitIndex())
                .setRaftTerm(Headers.term(status))
                .setRaftAppliedIndex(status.appliedIndex())
                .setDbSizeInUse(usedBytes)
                .setIsLearner(EtcdProbe.isLearner(status))
                .setStorageVersion(EtcdProbe.API_VERSION)
                .setDbSizeQuota(status.space().quotaBytes())
                .setDowngradeInfo(DowngradeInfo.getDefaultInstance());
        if (!status.isReady()) {
            response.addErrors(status.detail().isEmpty() ? "etcdserver: no leader" : status.detail());
        }
        return response.addAllErrors(Alarms.texts(status, full)).build();
    }
}
