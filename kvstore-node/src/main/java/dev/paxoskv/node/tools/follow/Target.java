package dev.paxoskv.node.tools.follow;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.ApplyRevisionsRequest;
import dev.paxoskv.etcd.CutoverEvidence;
import dev.paxoskv.etcd.FollowGrpc;
import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.etcd.FollowReport;
import dev.paxoskv.etcd.FollowStatus;
import dev.paxoskv.etcd.FollowStatusRequest;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseTimeToLiveRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.etcd.ReplaceUsersRequest;
import dev.paxoskv.etcd.SetFollowStateRequest;
import dev.paxoskv.node.data.codec.CopiedUsersCodec;
import dev.paxoskv.node.statemachine.command.FollowOperation.ReplaceUsers;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The following cluster. Thread-safe. */
public record Target(Store store) implements Cutover.NewStore {
    static final String RAISE_LIMIT =
            "Raise max-request-bytes on all nodes and repeat the command, or restore a new snapshot";

    /** No cause rules out a loss in etcd, whose revision rises again with new writes. */
    static final String BEGIN_AGAIN = "First save the copy with 'paxoskv snapshot save', because only it has the writes"
            + " that etcd may have lost. If etcd has all its data, restore a new snapshot of etcd with 'paxoskv snapshot"
            + " restore --follow'";

    /** Fails for a cluster that has never followed, so that wrong endpoints do not look like a finished cut-over. */
    public FollowStatus status() {
        FollowStatus status = store.call(FollowGrpc.getStatusMethod(), FollowStatusRequest.getDefaultInstance());
        if (status.getPhase() == FollowPhase.LIVE && status.getAttempt() == 0) {
            throw new FollowException(
                    Kind.CONFLICT,
                    "this cluster does not follow etcd. Check --endpoints, or create"
                            + " one with 'paxoskv snapshot restore --follow'");
        }
        return status;
    }

    /** The same, and fails if the copy was given up. */
    FollowStatus usableStatus() {
        FollowStatus status = status();
        if (status.getPhase() != FollowPhase.LIVE
                && !status.getReport().getFailure().isEmpty()) {
            throw new FollowException(Kind.CONFLICT, unusable(status.getReport().getFailure()));
        }
        return status;
    }

    static String unusable(String reason) {
        return "the copy is unusable: " + reason + ". " + BEGIN_AGAIN;
    }

    /** Gives up the copy if etcd is at an earlier revision. Read the copy's revision first. */
    void requireNotAhead(long copied, long ofEtcd) {
        if (ofEtcd < copied) {
            throw giveUp(
                    "etcd has gone back from revision " + copied + " to " + ofEtcd
                            + ", so the copy has writes that etcd lacks",
                    List.of());
        }
    }

    /** Blocks all cut-overs for good. Everybody can read the reason, so only the details may name keys. */
    FollowException giveUp(String reason, List<String> details) {
        store.call(
                FollowGrpc.getReportMethod(),
                FollowReport.newBuilder().setFailure(reason).build());
        return new FollowException(
                Kind.CONFLICT,
                unusable(reason) + details.stream().map(line -> "\n  " + line).collect(Collectors.joining()));
    }

    /** Does nothing if a cut-over has made the cluster live meanwhile. */
    void report(FollowReport.Builder report) {
        var _ = conditionally(
                FollowGrpc.getReportMethod(),
                report.build(),
                now -> Stage.of(now).isLive());
    }

    @Override
    public Stage stage() {
        return Stage.of(status());
    }

    @Override
    public Stage change(Stage expected, Stage next) {
        SetFollowStateRequest request = expected.requestFor(next);
        return Stage.of(conditionally(
                FollowGrpc.getSetStateMethod(), request, now -> !Stage.of(now).equals(expected)));
    }

    @Override
    public Stage remember(CutoverEvidence.Builder evidence) {
        return Stage.of(conditionally(FollowGrpc.getRememberMethod(), evidence.build(), _ -> true));
    }

    /** Copies while the cluster is in a stage. Returns its revision, which another follower may have raised instead. */
    long apply(Stage stage, Source source, ApplyRevisionsRequest.Builder request) {
        request.setSourceClusterId(source.clusterId())
                .setExpectedPhase(stage.phase())
                .setExpectedAttempt(stage.attempt());
        FollowStatus status = conditionally(
                FollowGrpc.getApplyMethod(),
                request.build(),
                now -> !Stage.of(now).equals(stage)
                        || (request.getRevisionsCount() > 0 && now.getRevision() > request.getExpectedRevision()));
        if (!Stage.of(status).equals(stage)) {
            throw Cutover.overtaken();
        }
        return status.getRevision();
    }

    void replaceUsers(ReplaceUsers users) {
        ReplaceUsersRequest request = CopiedUsersCodec.encode(users);
        if (request.getSerializedSize() > status().getMaxRequestBytes()) {
            throw new FollowException(
                    Kind.FAILED,
                    "etcd's users and roles have " + request.getSerializedSize() + " bytes. " + RAISE_LIMIT);
        }
        store.call(FollowGrpc.getReplaceUsersMethod(), request);
    }

    private <Q> FollowStatus conditionally(
            MethodDescriptor<Q, FollowStatus> method, Q request, Predicate<FollowStatus> explainsRejection) {
        try {
            return store.call(method, request);
        } catch (StoreFailure failure) {
            if (failure.code() != Status.Code.FAILED_PRECONDITION) {
                throw failure;
            }
            return Optional.of(status()).filter(explainsRejection).orElseThrow(() -> failure);
        }
    }

    @Nullable KeyValue get(ByteString key, long revision) {
        RangeResponse found = range(RangeRequest.newBuilder().setKey(key), revision);
        return found.getKvsCount() == 0 ? null : found.getKvs(0);
    }

    private RangeResponse range(RangeRequest.Builder request, long revision) {
        return store.call(KVGrpc.getRangeMethod(), request.setRevision(revision).build());
    }

    /** Returns the keys at the cluster's current revision. */
    ShortForm.Before at(long revision) {
        return new ShortForm.Before() {
            @Override
            public long count(ByteString from, ByteString end) {
                return range(
                                RangeRequest.newBuilder()
                                        .setKey(from)
                                        .setRangeEnd(end)
                                        .setCountOnly(true),
                                revision)
                        .getCount();
            }

            @Override
            public long leaseOf(ByteString key) {
                KeyValue found = get(key, revision);
                return found == null ? 0 : found.getLease();
            }

            @Override
            public List<ByteString> keysOf(long lease) {
                var request = LeaseTimeToLiveRequest.newBuilder()
                        .setID(lease)
                        .setKeys(true)
                        .build();
                List<ByteString> keys = store.call(LeaseGrpc.getLeaseTimeToLiveMethod(), request)
                        .getKeysList();
                if (status().getRevision() != revision) {
                    throw new AlreadyCopied(); // leases have no history
                }
                return keys;
            }
        };
    }

    /** Another follower has copied the revision that was being shortened. */
    static final class AlreadyCopied extends RuntimeException {}
}
