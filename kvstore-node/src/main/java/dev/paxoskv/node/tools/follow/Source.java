package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.AlarmMember;
import dev.paxoskv.etcd.AlarmRequest;
import dev.paxoskv.etcd.AlarmResponse;
import dev.paxoskv.etcd.AlarmType;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthUserListRequest;
import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.Member;
import dev.paxoskv.etcd.MemberListRequest;
import dev.paxoskv.etcd.MemberListResponse;
import dev.paxoskv.etcd.MoveLeaderRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.etcd.StatusResponse;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.etcd.StoreMember;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The followed etcd. Only the methods for the fence and the leases change it. Thread-safe. */
public final class Source implements Cutover.OldStore {
    /**
     * The fence is the alarm CORRUPT, because only that also stops deletions and the expiry of leases. Its invented member id is
     * the id of the following cluster, with the attempt in these bits.
     */
    private static final long ATTEMPT_BITS = 0xff_ffff;

    /** For requests that an abort can do without. */
    private static final Duration BRIEFLY = Duration.ofSeconds(3);

    private final Store store;
    private final long clusterId;
    private final long followerId;
    private final long fenceBase;

    Source(Store store, long clusterId, long followerId) {
        this.store = store;
        this.clusterId = clusterId;
        this.followerId = followerId;
        // the rotation keeps small ids apart, which people choose with --cluster-id
        fenceBase = (followerId ^ Long.rotateLeft(followerId, Integer.SIZE)) & ~ATTEMPT_BITS;
    }

    Store store() {
        return store;
    }

    public long clusterId() {
        return clusterId;
    }

    /** Returns the same etcd at other addresses. */
    Source at(Store other) {
        return new Source(other, clusterId, followerId);
    }

    List<Member> members() {
        var request = MemberListRequest.newBuilder().setLinearizable(true).build();
        return store.atAnyMember(member -> {
            MemberListResponse answer = member.call(ClusterGrpc.getMemberListMethod(), request);
            identify(member, answer.getHeader());
            return answer.getMembersList();
        });
    }

    /** A new leader gives each lease its whole TTL. */
    @Override
    public void renewLeases() {
        List<StoreMember> leaders = new ArrayList<>();
        List<Long> others = new ArrayList<>();
        String problem = "--source must have the leader and another running voter";
        for (StoreMember member : store.members()) {
            try {
                StatusResponse status =
                        member.call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), BRIEFLY);
                identify(member, status.getHeader());
                if (status.getLeader() == status.getHeader().getMemberId()) {
                    leaders.add(member);
                } else if (!status.getIsLearner()) {
                    others.add(status.getHeader().getMemberId());
                }
            } catch (StoreFailure failure) {
                problem = failure.getMessage();
            }
        }
        if (leaders.isEmpty() || others.isEmpty()) {
            throw FollowException.conflict(problem);
        }
        long term = store.header().getRaftTerm();
        problem = "its leader has stayed the same";
        for (long other : others) {
            try {
                var request = MoveLeaderRequest.newBuilder().setTargetID(other).build();
                leaders.getFirst().call(MaintenanceGrpc.getMoveLeaderMethod(), request, BRIEFLY);
            } catch (StoreFailure failure) {
                problem = failure.getMessage();
            }
            // the answer to the move may be lost, and any other election renews the leases too
            if (store.header().getRaftTerm() > term) {
                return;
            }
        }
        throw FollowException.conflict(problem);
    }

    /** Fails if an answer is from another cluster. */
    void identify(StoreMember member, ResponseHeader header) {
        if (header.getClusterId() != clusterId) {
            String advice = header.getClusterId() == followerId
                    ? "The address leads to PaxosKV. Correct --source, or start etcd and undo the switch"
                    : "Correct --source, unless etcd was rebuilt. " + Target.BEGIN_AGAIN;
            throw new FollowException(
                    Kind.FAILED,
                    member.address() + " belongs to the cluster "
                            + Long.toHexString(header.getClusterId()) + ", but the followed etcd is "
                            + Long.toHexString(clusterId)
                            + ". " + advice);
        }
    }

    @Override
    public long revision() {
        return store.atAnyMember(member -> read(member, 0));
    }

    /** Runs work at a member that belongs to the followed etcd, and has applied all writes so far. */
    <A> A atCurrentMember(Function<StoreMember, A> work) {
        return store.atAnyMember(member -> {
            read(member, 0);
            return work.apply(member);
        });
    }

    private long read(StoreMember member, long revision) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(Store.ZERO)
                .setCountOnly(true)
                .setRevision(revision)
                .build();
        ResponseHeader header = member.call(KVGrpc.getRangeMethod(), request).getHeader();
        identify(member, header);
        return header.getRevision();
    }

    boolean hasCompacted(long revision) {
        try {
            store.atAnyMember(member -> read(member, revision));
            return false;
        } catch (StoreFailure failure) {
            if (failure.isCompacted()) {
                return true;
            }
            throw failure;
        }
    }

    /** Finds the oldest readable revision by bisection, because no cheap request tells it. */
    long compactRevision(long known, long current) {
        long gone = Math.max(1, known);
        if (gone >= current || !hasCompacted(gone)) {
            return known;
        }
        long kept = current;
        while (kept - gone > 1) {
            long middle = gone + (kept - gone) / 2;
            if (hasCompacted(middle)) {
                gone = middle;
            } else {
                kept = middle;
            }
        }
        return kept;
    }

    /** The fence needs the role root, whereas the permission to read all keys is enough to copy them. */
    void requireRoot() {
        var _ = store.call(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance());
    }

    public List<AlarmMember> alarms() {
        return store.atAnyMember(member -> {
            AlarmResponse answer = member.call(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance());
            identify(member, answer.getHeader());
            return answer.getAlarmsList();
        });
    }

    boolean isFence(AlarmMember alarm) {
        return alarm.getAlarm() == AlarmType.CORRUPT && isFenceId(alarm.getMemberID());
    }

    boolean isFenceId(long member) {
        return (member & ~ATTEMPT_BITS) == fenceBase;
    }

    /** A status lists the alarms as texts, with decimal member ids. */
    boolean showsFence(StatusResponse status, long attempt) {
        String id = Long.toUnsignedString(fenceBase | attempt);
        return status.getErrorsList().stream().anyMatch(error -> error.contains(id));
    }

    @Override
    public List<Long> fences() {
        return alarms().stream()
                .filter(this::isFence)
                .map(alarm -> alarm.getMemberID() & ATTEMPT_BITS)
                .toList();
    }

    @Override
    public void fence(long attempt) {
        alarm(AlarmRequest.AlarmAction.ACTIVATE, attempt);
    }

    @Override
    public void unfence(long attempt) {
        alarm(AlarmRequest.AlarmAction.DEACTIVATE, attempt);
    }

    private void alarm(AlarmRequest.AlarmAction action, long attempt) {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(action)
                .setAlarm(AlarmType.CORRUPT)
                .setMemberID(fenceBase | attempt)
                .build();
        atCurrentMember(member -> member.call(MaintenanceGrpc.getAlarmMethod(), request));
    }
}
